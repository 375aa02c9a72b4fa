kubectl get events --field-selector reason=Killing -o name | grep -q .
check 'A pod is deleted' '파드 하나 삭제'
restarts=$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')
[[ $restarts =~ ^[1-9][0-9]*(\ [1-9][0-9]*)+$ ]] && [ "$FAILED" -gt 1200 ]
eventually 'About a minute passes' '1분쯤 지켜보기'
fact outage "$FAILED" "$RECENTLY_FAILED" $((${restarts// /+}))
