[ "$(kubectl get service shop -o jsonpath='{..nodePort}')" = 30080 ]
check 'The Service has the node port 30080' '서비스에 노드 포트 30080을 적용합니다'
ran_ok 'curl.*:30080'
check 'You have called a node' '노드를 호출합니다'
