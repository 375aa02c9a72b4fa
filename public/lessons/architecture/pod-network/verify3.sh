ready=$(kubectl get daemonset kube-flannel-ds -n kube-flannel -o jsonpath='{.status.numberReady}')
check 'Flannel is installed' 'Flannel을 설치합니다'
[ "$ready" = 3 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'No request fails for five seconds' '5초 동안 실패하는 요청이 없습니다'
ran_ok 'ip r(oute)?( show| list)?( *[|].*)?$'
check 'Look at the routes' '라우트를 확인합니다'
