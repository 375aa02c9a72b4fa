state=$(kubectl get job invoices -o jsonpath='{.status.conditions[*].type}')
check 'Create the Job' '잡 만들기'
[[ $state = *Complete* ]]
eventually 'The Job completes' '잡 완료'
