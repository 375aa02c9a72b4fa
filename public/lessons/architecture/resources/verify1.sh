kubectl get pod report -o jsonpath='{.spec.nodeName} {.spec.containers[0].resources.requests.cpu}' | grep -Eq '^[^ ]+ ([0-9]+m|1)?$'
mistake 'This step needs a pod that requests 2 CPUs. Correct the file, and start the step again.' '이 단계에는 CPU 2개를 요청하는 파드가 필요합니다. 파일을 고치고 단계를 다시 시작하세요.'
decision=$(kubectl get pod report -o jsonpath='{.status.conditions[?(@.type=="PodScheduled")].status}')
check 'The pod report exists' 'report 파드 만들기'
[ -n "$decision" ]
eventually 'The scheduler decides' '스케줄러의 결정'
fact report "$(kubectl get pod report -o jsonpath='{.spec.containers[0].resources.requests.cpu} {.spec.nodeName} {..message}')"
