sed -i 's/^spec:/&\n  nodeName: worker-1\n  nodeSelector: {hardware: gpu}/' train.yaml
kubectl apply -f train.yaml
