kubectl -n {{NS}} set image deployment/cart app=nginx:1.27
