kubectl -n {{NS}} rollout restart deployment cart
