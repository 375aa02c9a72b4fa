kubectl get storageclass network-disk -o yaml | yq '.allowVolumeExpansion = true' | kubectl replace -f -
kubectl -n {{NS}} get pvc data-metrics-0 -o yaml | yq '.spec.resources.requests.storage = "{{SIZE}}"' | kubectl replace -f -
kubectl -n {{NS}} get pvc data-metrics-1 -o yaml | yq '.spec.resources.requests.storage = "{{SIZE}}"' | kubectl replace -f -
kubectl -n {{NS}} get statefulset metrics -o yaml | sed 's/storage: 1Gi/storage: {{SIZE}}/' > metrics.yaml
kubectl -n {{NS}} delete statefulset metrics --cascade=orphan
kubectl create -f metrics.yaml
