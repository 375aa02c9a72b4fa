[ -n "$(kubectl get deployment prices -o jsonpath='{..initContainers}')" ]
check 'sync is an init container' 'sync를 초기화 컨테이너로 만들기'
kubectl get pods -l app=prices -o jsonpath='{range .items[*]}{..initContainerStatuses[0].state.terminated.exitCode} {..containerStatuses[0].ready}{"\n"}{end}' | grep -qx '0 true'
eventually 'sync finishes, and web starts' 'sync가 끝나고 web 시작'
fact requests "$FAILED"
