kubectl get ingress shop
check 'Apply the Ingress shop' 'shop 인그레스를 적용합니다'
