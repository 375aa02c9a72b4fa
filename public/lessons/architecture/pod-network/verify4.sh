created=$(kubectl get networkpolicy deny-all -o jsonpath='{.metadata.creationTimestamp}')
check 'The policy deny-all is applied' 'deny-all 정책 적용'
[ -n "$created" ] && [ $(($(date +%s) - $(date -d "$created" +%s))) -ge 8 ]
eventually 'More customers arrive' '고객의 요청 더 지켜보기'
