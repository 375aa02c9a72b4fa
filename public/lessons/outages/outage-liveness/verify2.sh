did 'read events'
check 'You have read the Events' '이벤트 읽기'
[ -n "$(kubectl get deployment shop -o jsonpath='{.spec.template.metadata.annotations}')" ]
check 'A rollout has started' '롤아웃 시작'
restarted=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*]}{..restartCount} {.metadata.name} {.metadata.annotations}{"\n"}{end}' | grep '^[1-9].*restartedAt')
eventually 'A new pod has taken traffic for a while' '트래픽을 받는 새 파드 지켜보기'
fact restarted "$restarted"
