request=$(kubectl get deployment search -o jsonpath='{..requests.cpu}')
[[ $request =~ ^([12]|[12]?[0-9]{1,3}m)$ ]]
check 'search requests less CPU' 'search의 CPU 요청량 줄이기'
[ "$(kubectl get pod report -o jsonpath='{.status.phase}')" = Running ]
eventually 'report runs' 'report 실행'
fact placed "$request" "$(field pod/report .spec.nodeName)"
