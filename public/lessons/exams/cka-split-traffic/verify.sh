serving() { k get endpointslices -l "kubernetes.io/service-name=$1" -o jsonpath='{range .items[*].endpoints[*]}{.targetRef.name}{"\n"}{end}' | sort; }
pods() { k get pods -l "app=store,track=$1" -o name | cut -d/ -f2 | sort; }
answers() { k exec deploy/billing -- curl -fsm 2 "$1"; }

[ "$(serving store)" = "$(pods stable)" ] && answers store && survives_rollout store
check 'store is served by the stable pods only, also after a rollout' '롤아웃 후에도 store가 stable 파드로만 연결됩니다' 3
[ "$(serving store-preview)" = "$(pods preview)" ] && answers store-preview && survives_rollout store-preview
check 'store-preview is served by the preview pods only, also after a rollout' '롤아웃 후에도 store-preview가 프리뷰 파드로만 연결됩니다' 2
[ "$(k get service store-preview -o jsonpath='{..nodePort}')" = "$PORT" ] && curl -fsm 2 "worker-1:$PORT"
check "Node port $PORT answers" "노드 포트 $PORT 접속이 됩니다" 2
[ "$(sed 's|^pod/||' /opt/answers/store-pods.txt | xargs -n 1 | sort)" = "$(pods stable)" ]
check 'The file lists the serving pods' '파일에 요청을 처리하는 파드가 적혀 있습니다' 1
unchanged deployment/{store-stable,store-preview,billing}
check 'The Deployments are unchanged' '디플로이먼트가 그대로입니다' 0
same_pods deployment/store-stable && same_pods deployment/store-preview && same_pods deployment/billing
check 'No Deployment was restarted' '재시작된 디플로이먼트가 없습니다' 0
answers billing
check 'billing works' 'billing이 동작합니다' 0
