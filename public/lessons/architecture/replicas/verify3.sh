[ "$(kubectl get rc old -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'old has two ready pods' 'old 파드 2개가 준비되었습니다'
