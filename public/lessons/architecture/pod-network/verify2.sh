ssh worker-1 ip route | grep -q '^10.244.2.0/24 via 192.168.1.102'
check 'worker-1 has the route' 'worker-1에 라우트 추가'
[ "$SUCCEEDED" -gt 200 ] && [ "$RECENTLY_SUCCEEDED" -gt $((RECENTLY_FAILED * 2)) ]
eventually 'More customers arrive' '고객의 요청 더 지켜보기'
percent=$((100 * RECENTLY_FAILED / (RECENTLY_FAILED + RECENTLY_SUCCEEDED + 1)))
if [ $percent -ge 15 ] && [ $percent -le 35 ]; then fact quarter "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"; fi
if ssh worker-2 ip route | grep -q '^10.244.1.0/24 via'; then fact both; fi
