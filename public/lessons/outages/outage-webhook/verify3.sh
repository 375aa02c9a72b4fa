[ -n "$(kubectl get deployment policy -n policy -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'You have restarted the webhook' '웹훅을 재시작합니다'
ran_ok 'events|describe'
check 'You have read its Events' '이벤트를 읽습니다'
