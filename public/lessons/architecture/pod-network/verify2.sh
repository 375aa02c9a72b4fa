route=$(ssh worker-1 ip route | grep '^10.244.2.0/24 ')
[ -n "$route" ] && ! grep -q 'via 192.168.1.102' <<<"$route"
mistake 'The route does not lead to the address of `worker-2`, and `add` cannot overwrite it. Run `ssh worker-1 ip route replace 10.244.2.0/24 via 192.168.1.102`.' '라우트가 `worker-2`의 주소를 가리키지 않으며, `add`로는 덮어쓸 수 없습니다. `ssh worker-1 ip route replace 10.244.2.0/24 via 192.168.1.102` 명령을 실행하세요.'
grep -q 'via 192.168.1.102' <<<"$route"
check 'worker-1 has the route' 'worker-1에 라우트 추가'
[ "$SUCCEEDED" -gt 200 ] && [ "$RECENTLY_SUCCEEDED" -gt $((RECENTLY_FAILED * 2)) ]
eventually 'More customers arrive' '고객의 요청 더 지켜보기'
percent=$((100 * RECENTLY_FAILED / (RECENTLY_FAILED + RECENTLY_SUCCEEDED + 1)))
if [ $percent -ge 15 ] && [ $percent -le 35 ]; then fact quarter "$RECENTLY_SUCCEEDED" "$RECENTLY_FAILED"; fi
if ssh worker-2 ip route | grep -q '^10.244.1.0/24 via'; then fact both; fi
