[ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 4 ]
check 'Four pods are ready' '파드 4개가 준비되었습니다'
