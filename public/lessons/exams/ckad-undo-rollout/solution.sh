kubectl -n {{NS}} rollout history deployment cart
kubectl -n {{NS}} rollout undo deployment cart --to-revision=1
