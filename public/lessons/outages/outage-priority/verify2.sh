[ "$(kubectl get priorityclass production -o jsonpath='{.globalDefault}')" = true ]
check 'production is the default class' 'production을 기본 클래스로 만들기'
did '(create|update) priorityclasses' 'read pods \S+ (?!(table|wide|name) )\S+'
check 'You have listed the priorities' '우선순위 조회'
fact shop "$(kubectl get pods -l app=shop -o jsonpath='{..phase} {..priority}')"
