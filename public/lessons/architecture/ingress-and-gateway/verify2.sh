kubectl get ingress shop
check 'Apply the Ingress' '인그레스를 적용합니다'
