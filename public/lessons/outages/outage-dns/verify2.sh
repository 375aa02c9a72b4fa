rule=$(kubectl get deployment coredns -n kube-system -o jsonpath='{..topologyKey}')
[ -z "$rule" ] && [ "$FAILED" -gt 0 ]
mistake 'The node went down before the rule was applied, so this is the same outage.' '규칙을 적용하기 전에 노드가 꺼져서 이전과 같은 장애가 났습니다.'
[ -n "$rule" ]
check 'CoreDNS has a spread constraint' 'CoreDNS에 분배 제약 조건 적용'
ready=$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
! ping -c 1 -W 1 worker-1
check 'worker-1 is off' 'worker-1 끄기'
[ "$ready" = Unknown ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'About a minute passes' '1분쯤 지켜보기'
# A minute has 600 requests.
if ((FAILED > 0 && FAILED < 600)); then fact brief "$FAILED"; fi
fact failed "$FAILED"
