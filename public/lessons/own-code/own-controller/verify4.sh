# A restart also restores the Deployment, so the running process must be older than the deletion.
started=$(kubectl get pods -l app=controller -o json | jq '[.items[].status.containerStatuses[]?.state.running.startedAt // empty | fromdate] | max')
stopped=$(kubectl get events --field-selector reason=Killing -o json | jq '[.items[] | select(.involvedObject.name | startswith("blog-")) | .lastTimestamp | fromdate] | max')
tested() { did 'delete deployments default/blog' && [ "$stopped" -gt "$started" ]; }
tested
check 'You delete the running blog after your controller has started' '컨트롤러가 시작된 뒤, 실행 중인 blog 디플로이먼트를 지웁니다'
tested && holds deployment/blog '.metadata.ownerReferences[0].kind == "Website"' && rolled_out blog
check 'The controller brings it back' '컨트롤러가 이를 복구합니다'
