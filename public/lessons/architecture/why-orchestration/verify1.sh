[ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 3 ]
check 'web has three ready pods' 'web 파드 3개가 준비되었습니다'
