ready=$(kubectl get daemonset kube-flannel-ds -n kube-flannel -o jsonpath='{.status.numberReady}')
check 'Flannel is installed' 'Flannel 설치'
[ "$ready" = 3 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'No request fails for five seconds' '5초 동안 모든 요청 성공'
did 'ok \S+ (ip (-\S+ )*r[a-z]*( show.*| list.*)?$|route|netstat -\S*r\S*)'
check 'Look at the routes' '라우트 확인'
fact ready
