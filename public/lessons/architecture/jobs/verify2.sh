counts=$(kubectl get job invoices -o jsonpath='{.spec.completions} {.spec.parallelism}') && [ "$counts" != '6 2' ]
mistake 'This step needs `completions: 6` and `parallelism: 2`. Correct the file, and start the step again.' '이 단계에는 `completions: 6`, `parallelism: 2` 설정이 필요합니다. 파일을 고치고 단계를 다시 시작하세요.'
state=$(kubectl get job invoices -o jsonpath='{.status.conditions[*].type}')
check 'Create the Job' '잡 만들기'
[[ $state = *Complete* ]]
eventually 'The Job completes' '잡 완료'
fact pods "$(kubectl get job invoices -o jsonpath='{.status.succeeded} {.spec.parallelism} {.status.failed}')"
