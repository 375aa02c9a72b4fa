kubectl -n {{NS}} get replicasets -l app=orders -o wide
kubectl -n {{NS}} rollout history deployment orders --revision=2
echo 2 > /opt/answers/revision.txt
kubectl -n {{NS}} get deployment orders -o yaml | yq '.spec.minReadySeconds = 5 | .spec.strategy.rollingUpdate = {"maxUnavailable": 0, "maxSurge": 1}' | kubectl replace -f -
kubectl -n {{NS}} rollout resume deployment orders
kubectl -n {{NS}} rollout undo deployment orders --to-revision=2
