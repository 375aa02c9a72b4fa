created=$(kubectl get networkpolicy deny-all -o jsonpath='{.metadata.creationTimestamp}')
check 'The policy deny-all is applied' 'deny-all 정책 적용'
[ -n "$created" ] && [ $(($(date +%s) - $(date -d "$created" +%s))) -ge 8 ]
eventually 'More customers arrive' '고객의 요청 더 지켜보기'
if holds networkpolicy/deny-all '.spec | (.podSelector == {} or .podSelector == {matchLabels: {app: "shop"}}) and (.ingress | length) == 0 and any(.policyTypes[]; . == "Ingress")'; then
  fact denied "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"
else
  fact edited
fi
if [ "$RECENTLY_FAILED" != 0 ] && ! ssh worker-1 ip route | grep -q '^10.244.2.0/24 '; then fact unrouted; fi
