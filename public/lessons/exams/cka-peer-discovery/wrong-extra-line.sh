kubectl -n {{NS}} get statefulset store -o jsonpath='{.spec.serviceName}{"\n"}'
kubectl -n {{NS}} delete service members
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: store}
  ports: [{port: 80}]
EOF
kubectl -n {{NS}} expose pod store-{{LEADER}} --name=leader --port=80 --selector=statefulset.kubernetes.io/pod-name=store-{{LEADER}}
echo store-2.members.{{NS}}.svc.cluster.local > /opt/answers/peer.txt
echo store-2.readers.{{NS}}.svc.cluster.local >> /opt/answers/peer.txt
