kubectl get ingress shop
check 'Apply the Ingress shop' 'shop 인그레스 적용'
