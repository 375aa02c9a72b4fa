[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" -gt 3 ]
check 'You have asked for more pods' '파드를 더 요청'
