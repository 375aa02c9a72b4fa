sed -i 's/apiGroups: .*"".*/apiGroups: ["", apps]/; s/resources: .*/resources: [pods, deployments]/; s/name: default/name: report/' role.yaml
kubectl apply -f role.yaml
