kubectl exec client -- wget -qO- -T 3 "$APP"
check 'client reaches {{APP}} by name' 'client가 이름으로 {{APP}}에 접속할 수 있습니다'
! kubectl exec client -- wget -qO- -T 3 "$(kubectl get pod other -o jsonpath='{.status.podIP}')"
check 'other is still blocked' 'other는 여전히 차단되어 있습니다' 0
