[ "$(kubectl get service shop -o jsonpath='{..nodePort}')" = 30080 ]
check 'The Service has the node port 30080' '서비스에 노드 포트 30080 적용'
did 'request \S+:30080 200'
check 'You have called a node' '노드 호출'
fact control-plane "$(field node/control-plane '.status.addresses[*].address')"
