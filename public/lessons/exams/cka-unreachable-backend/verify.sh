[ "$(answer status.txt)" = 404 ]
check 'The answer has the status code' '답안에 상태 코드가 적혀 있습니다' 1
rolled_out stock 2 && k get deployment stock -o jsonpath='{..readinessProbe.httpGet.path}' | grep /
check 'Both pods pass an HTTP readiness probe' '두 파드가 HTTP 준비성 프로브를 통과합니다' 2
k exec deploy/billing -- curl -fsm 2 stock
check 'stock responds inside the cluster' '클러스터 안에서 stock이 응답합니다' 2
curl -fsm 2 "worker-1:$PORT" && ssh worker-1 curl -fsm 2 "control-plane:$PORT"
check 'The node port responds on every node' '모든 노드에서 노드 포트가 응답합니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
report_extras service/stock
