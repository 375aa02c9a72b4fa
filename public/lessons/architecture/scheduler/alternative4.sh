sed -i 's/^spec:/&\n  nodeSelector: {gpu: "true"}/' train.yaml
kubectl apply -f train.yaml
sed -i 's/nodeSelector:.*/affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: hardware, operator: In, values: [gpu]}]}]}}}/' train.yaml
kubectl delete pod train --now
kubectl apply -f train.yaml
