curl -sf -m 2 worker-1:30080
check 'The laptop reaches port 30080 of a node' '노트북에서 노드의 30080 포트에 접속할 수 있습니다'
