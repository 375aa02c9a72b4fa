[ -n "$(kubectl get deployment policy -n policy -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'You have restarted the webhook' '웹훅 재시작'
did 'read events (policy/)?\*'
check 'You have read its Events' '이벤트 읽기'
