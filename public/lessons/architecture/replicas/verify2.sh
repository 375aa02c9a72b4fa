[ "$(kubectl get pods -o name | wc -l)" -ge 5 ]
check 'There are five pods' '파드가 5개입니다'
