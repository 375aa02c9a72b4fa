# A restart also restores the Deployment, so the running process must be older than the deletion.
started=$(kubectl get pods -l app=controller -o json | jq '[.items[].status.containerStatuses[]?.state.running.startedAt // empty | fromdate] | max')
stopped=$(kubectl get events --field-selector reason=Killing -o json | jq '[.items[] | select(.involvedObject.name | startswith("blog-")) | .lastTimestamp | fromdate] | max')
tested() { did 'delete deployments default/blog' && [ "$stopped" -gt "$started" ]; }
tested
check 'You delete the running blog after your controller has started' '컨트롤러가 시작된 뒤, 실행 중인 blog 디플로이먼트를 지웁니다'
# Repeats the accident with a Website that needs no pods. The timeout allows for a controller that polls once a minute.
try_another() {
  local name=lesson-check found=NotFound
  appears() { kubectl wait --for=create deployment/$name --timeout=65s; }
  {
    printf '%s\n' 'apiVersion: example.com/v1' 'kind: Website' "metadata: {name: $name}" 'spec: {replicas: 0}' | kubectl create -f - &&
      appears && kubectl delete deployment $name --wait=false && appears && found=created
    kubectl delete website/$name deployment/$name --ignore-not-found --wait=false
  } > /dev/null
  echo $found
}
# Once for each start of the program.
result=/var/tmp/controller-test-$started
tested && holds deployment/blog '.metadata.ownerReferences[0].kind == "Website"' && rolled_out blog && {
  [ -e $result ] || try_another > $result
  test_case 'Website lesson-check: kubectl delete deployment lesson-check' created "$(cat $result)"
}
check 'The controller brings it back' '컨트롤러가 이를 복구합니다'
