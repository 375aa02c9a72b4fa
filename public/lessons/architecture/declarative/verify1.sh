kubectl get deployment shop
check 'You run the command' '명령 실행'
did 'refused create deployments default/shop 409' && kubectl get deployment shop
check 'You run it again' '한 번 더 실행'
