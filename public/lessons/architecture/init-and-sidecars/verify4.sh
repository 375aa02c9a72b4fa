[ "$(kubectl get deployment prices -o jsonpath='{..initContainers[0].restartPolicy}')" = Always ]
check 'Apply the new sync' '바뀐 sync 적용'
kubectl get pods -l app=prices -o jsonpath='{range .items[*]}{..initContainers[0].restartPolicy} {..containerStatuses[0].ready}{"\n"}{end}' | grep -qx 'Always true'
eventually 'The new pod shows the result' '새 파드에서 결과 확인'
fact ready
