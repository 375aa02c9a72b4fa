state=$(kubectl get job refunds -o jsonpath='{.status.conditions[*].type}')
check 'Create the Job' '잡 만들기'
[[ $state = *Failed* ]]
eventually 'Watch the Job to its end' '잡을 끝까지 지켜보기'
fact job "$(kubectl get job refunds -o jsonpath='{.spec.backoffLimit} {..restartPolicy} {.status.failed} {.spec.parallelism}')"
