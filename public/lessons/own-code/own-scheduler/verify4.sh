[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler stays stopped' 'kube-scheduler가 계속 멈춰 있습니다' 0
# Deleting misplaced pods until they land on a worker also ends well, so look at where pods have started lately.
started=$(kubectl get pods -l app=scheduler -o json | jq '[.items[].status.containerStatuses[]?.state.running.startedAt // empty | fromdate] | max')
oldest=$(kubectl get pods -l app=shop -o json | jq '[.items[].metadata.creationTimestamp | fromdate] | min')
misplaced=$(kubectl get events --field-selector reason=Started -o json | jq '[0, (.items[] | select(.source.host == "control-plane" and (.involvedObject.name | startswith("shop-"))) | .firstTimestamp | fromdate)] | max')
nodes=$(nodes_of shop)
rolled_out shop && holds deployment/shop '.spec.replicas >= 4' && [[ $nodes = worker-1*worker-2 ]] && shared=yes
# Prints where four new pods go while worker-2 has a taint too.
try_another_taint() {
  {
    kubectl taint node worker-2 lesson-check:NoSchedule
    for i in 1 2 3 4; do kubectl run lesson-check-$i --image=nginx:1.27 --labels=app=lesson-check; done
    kubectl wait pods -l app=lesson-check --for=condition=PodScheduled --timeout=15s
  } > /dev/null
  kubectl get pods -l app=lesson-check -o json | jq -r '[.items[].spec.nodeName // "Pending"] | unique | join(", ")'
  { kubectl delete pods -l app=lesson-check --force --grace-period=0; kubectl taint node worker-2 lesson-check-; } &> /dev/null
}
# Once for each start of the program, and only after the previous version has stopped placing pods.
passes_test() {
  local result=/var/tmp/scheduler-test-$started
  kubectl get pods -l app=scheduler -o json | jq -e '[.items[] | select(any(.status.containerStatuses[]?; .state.running)) | .metadata.generateName] | unique | length == 1' || return
  [ -e $result ] || try_another_taint > $result
  test_case 'kubectl taint node worker-2 lesson-check:NoSchedule; kubectl run …' worker-1 "$(cat $result)"
}
if [[ $nodes = *control-plane* ]]; then
  test_case 'kubectl get pods -l app=shop -o wide' 'worker-1 worker-2' "$(printf '%s\n' $nodes | uniq | xargs)"
fi
available scheduler && [[ -n $nodes && $nodes != *control-plane* ]] && [[ $misplaced -lt $started || $misplaced -lt $oldest ]] &&
  { [ -z "$shared" ] || passes_test; }
check 'Your scheduler keeps pods off tainted nodes' '내 스케줄러가 테인트 있는 노드에 파드를 배치하지 않습니다'
[ -n "$shared" ]
check 'The two workers share all four pods' '두 워커가 파드 네 개를 나누어 실행합니다'
grep -qs worker-2 /var/tmp/scheduler-test-$started
mistake 'The check tainted `worker-2` for a moment, and your scheduler still placed pods there. Make `fits` skip a node with any taint, whatever the name of the node or the taint, and deploy again.' '검사에서 `worker-2`에 잠시 테인트를 걸었는데도 스케줄러가 그곳에 파드를 배치했습니다. 노드나 테인트의 이름과 상관없이 테인트가 있는 노드를 건너뛰도록 `fits`를 고치고 다시 배포하세요.'
