[ -n "$(kubectl get pod flexible -o jsonpath='{.spec.nodeName}')" ]
check 'flexible has a node' 'flexible에 노드가 배정되었습니다'
