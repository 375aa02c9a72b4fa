[ "$(kubectl get deployment shop -o jsonpath='{..env[?(@.name=="MEMORY_MB")].value}')" = 200 ]
check 'The shop has the larger catalog' '커진 카탈로그 적용'
[ "$(kubectl get pods -l app=shop -o jsonpath='{.items[0]..restartCount}')" -ge 2 ]
eventually 'The new pod has run for a while' '새 파드를 잠시 지켜보기'
fact restarts "$(kubectl get pods -l app=shop -o jsonpath='{.items[0]..restartCount} {.items[0]..lastState.terminated.reason}')"
