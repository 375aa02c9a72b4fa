ran_ok 'events|describe'
check 'You have read the Events' '이벤트를 읽습니다'
[ -n "$(kubectl get deployment shop -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'A rollout has started' '롤아웃을 시작합니다'
kubectl get pods -l app=shop -o jsonpath='{range .items[*]}{..restartCount} {.metadata.annotations}{"\n"}{end}' | grep -q '^[1-9].*restartedAt'
eventually 'A new pod has taken traffic for a while' '새 파드가 한동안 트래픽을 받습니다'
