rules=$(ssh worker-2 iptables -S INPUT)
[ -n "$rules" ] && ! grep -q -- '--dport 23 -j DROP' <<<"$rules"
mistake 'The rule that blocks Telnet is gone.' '텔넷을 막는 규칙이 사라졌습니다.'
sed '/--dport 23 -j DROP/q' <<<"$rules" | grep -Eqx -- '-A INPUT (-p tcp )?-j ACCEPT'
mistake 'A rule above the Telnet block accepts Telnet too.' '텔넷 차단 규칙보다 앞에 있는 규칙이 텔넷까지 허용합니다.'
! grep -q 'udp.*ACCEPT' <<<"$rules" && grep -q 'udp.*DROP' <<<"$rules" && grep -q 'tcp.*80.*ACCEPT' <<<"$rules"
mistake "The firewall never sees the shop's TCP port: between machines, the packets are wrapped in others." '방화벽에는 shop의 TCP 포트가 보이지 않습니다. 머신 사이에서는 패킷이 다른 패킷에 감싸여 있습니다.'
ssh worker-1 ping -c 1 -W 1 10.244.2.1
check 'The cause is fixed' '원인 해결'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'No request fails for five seconds' '5초 동안 모든 요청 성공'
