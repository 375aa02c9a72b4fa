[ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'web has two ready pods' 'web 파드 2개가 준비되었습니다'
