try() { kubectl run lesson-check --dry-run=server --request-timeout=2s "$@" 2>&1; }
[[ $(try --image=nginx) = *'denied the request'* ]]
check 'The API server trusts and calls your webhook' 'API 서버가 내 웹훅을 신뢰하고 호출합니다'
did 'refused create pods \S+ 40[03]'
check 'It refuses a pod of yours' '내가 만들려던 파드가 거부됩니다'
fact old "$(field pod/old .status.phase)"
