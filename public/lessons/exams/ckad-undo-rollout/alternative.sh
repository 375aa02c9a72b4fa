kubectl -n {{NS}} rollout undo deployment/cart
