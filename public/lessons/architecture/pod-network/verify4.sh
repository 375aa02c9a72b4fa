created=$(kubectl get networkpolicy deny-all -o jsonpath='{.metadata.creationTimestamp}')
check 'The policy deny-all is applied' 'deny-all 정책을 적용합니다'
[ -n "$created" ] && [ $(($(date +%s) - $(date -d "$created" +%s))) -ge 8 ]
eventually 'More customers arrive' '고객이 더 들어옵니다'
