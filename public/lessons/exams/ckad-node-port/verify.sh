[ "$(field service/kiosk .spec.type)" = NodePort ]
check 'kiosk is a NodePort Service' 'kiosk가 NodePort 서비스입니다' 1
responds kiosk && survives_rollout kiosk
check 'It responds on port 80, also after a rollout' '롤아웃 후에도 80 포트에서 응답합니다' 1
k get service kiosk && curl -fsm 2 "worker-1:$PORT"
check "It responds on the node port $PORT" "$PORT 노드 포트에서 응답합니다" 2
unchanged deployment/kiosk
check 'The Deployment kiosk is unchanged' 'kiosk 디플로이먼트가 그대로입니다' 0
