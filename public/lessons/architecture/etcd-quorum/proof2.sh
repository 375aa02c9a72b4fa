! kubectl create configmap one-of-three --request-timeout=5s
check 'Writes fail too'
