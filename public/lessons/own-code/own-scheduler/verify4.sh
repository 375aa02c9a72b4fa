[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler stays stopped' 'kube-scheduler가 계속 멈춰 있습니다' 0
# Deleting misplaced pods until they land on a worker also ends well, so look at where pods have started lately.
started=$(kubectl get pods -l app=scheduler -o json | jq '[.items[].status.containerStatuses[]?.state.running.startedAt // empty | fromdate] | max')
oldest=$(kubectl get pods -l app=shop -o json | jq '[.items[].metadata.creationTimestamp | fromdate] | min')
misplaced=$(kubectl get events --field-selector reason=Started -o json | jq '[0, (.items[] | select(.source.host == "control-plane" and (.involvedObject.name | startswith("shop-"))) | .firstTimestamp | fromdate)] | max')
nodes=$(nodes_of shop)
available scheduler && [[ -n $nodes && $nodes != *control-plane* ]] && [[ $misplaced -lt $started || $misplaced -lt $oldest ]]
check 'Your scheduler keeps the shop off the tainted node' '내 스케줄러가 테인트 있는 노드에 shop을 배치하지 않습니다'
rolled_out shop && holds deployment/shop '.spec.replicas >= 4' && [[ $nodes = worker-1*worker-2 ]]
check 'The two workers share all four pods' '두 워커가 파드 네 개를 나누어 실행합니다'
