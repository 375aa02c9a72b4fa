address=$(field service/meter .spec.clusterIP)
curl -fsm 2 "$address" | grep -q shop && survives_rollout meter
check 'Port 80 reaches the application, also after a rollout' '롤아웃 후에도 80번 포트가 애플리케이션으로 연결됩니다' 2
holds service/meter 'any(.spec.ports[]; .name == "metrics" and .port == 9090)' && curl -fsm 2 "$address:9090" | grep -q readings_total
check 'The port metrics reaches the exporter' 'metrics 포트가 익스포터로 연결됩니다' 2
holds service/meter-public ".spec.ports[0].nodePort == $PORT" && curl -fsm 2 "worker-1:$PORT" | grep -q shop && survives_rollout meter-public
check 'The node port reaches the application, also after a rollout' '롤아웃 후에도 노드 포트가 애플리케이션으로 연결됩니다' 2
holds service/meter-public '.spec.sessionAffinity == "ClientIP"'
check 'meter-public sends each client to the same pod' 'meter-public이 각 클라이언트를 같은 파드로 보냅니다' 1
holds services '[.items[].spec.ports[] | select(.nodePort and (.targetPort == 5678 or .targetPort == "stats"))] == []'
check 'The exporter has no node port' '익스포터에 노드 포트가 없습니다' 0
unchanged deployment/meter
check 'The Deployment meter is unchanged' 'meter 디플로이먼트가 그대로입니다' 0
available meter
check 'meter is available' 'meter 디플로이먼트가 사용 가능합니다' 0
