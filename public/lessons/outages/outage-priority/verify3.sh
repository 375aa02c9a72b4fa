[ "$(kubectl get deployment shop -o jsonpath='{..priorityClassName}')" = production ]
check 'The template names the class' '템플릿에 클래스 지정'
[ "$(kubectl get pods -l app=shop -o jsonpath='{..priority} {..ready}')" = '1000 1000 true true' ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The rollout finishes' '롤아웃 완료'
fact report "$(kubectl get pods -l job-name=report -o jsonpath='{..phase}')"
