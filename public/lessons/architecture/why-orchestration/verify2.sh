[ -z "$(kubectl get pods -l batch=first -o name)" ]
check 'The first pods are gone' '처음 만든 파드가 사라졌습니다'
[ "$(kubectl get deployment web -o jsonpath='{.status.readyReplicas}')" = 3 ]
check 'Three pods are ready' '파드 3개가 준비되었습니다'
