[ "$(kubectl get service "$APP" -o jsonpath='{.spec.ports[0].port}')" = 80 ]
check 'The Service has port 80' '서비스 포트가 80입니다'
curl -s -m 2 "worker-1:$PORT" | grep -q open && survives_rollout "$APP"
check 'The node port responds, also after a rollout' '롤아웃 후에도 노드 포트가 응답합니다' 2
