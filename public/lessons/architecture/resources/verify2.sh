[[ $(kubectl get deployment search -o jsonpath='{..requests.cpu}') =~ ^([12]|[12]?[0-9]{1,3}m)$ ]]
check 'search requests less CPU' 'search의 CPU 요청량 줄이기'
[ "$(kubectl get pod report -o jsonpath='{.status.phase}')" = Running ]
eventually 'report runs' 'report 실행'
