[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" -ge 5 ]
check 'It reaches five pods or more'
