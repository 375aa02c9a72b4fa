try() { kubectl run lesson-check --dry-run=server --request-timeout=2s "$@" 2>&1; }
holds validatingwebhookconfiguration/versions 'all(.webhooks[]; .failurePolicy == "Fail")'
check 'No answer still counts as a refusal' '응답이 없으면 여전히 거부로 처리합니다' 0
try -n policy --labels=app=webhook --image=node
check 'The pods of the webhook are exempt from the rule' '웹훅의 파드는 규칙에서 제외됩니다'
NS=policy available webhook && try --image=nginx:1.27 && [[ $(try --image=nginx) = *'denied the request'* ]]
check 'The webhook runs, and enforces the rule in `default`' '웹훅이 실행되어 `default`에 규칙을 적용합니다'
