ssh worker-1 iptables-save | grep -q default/web
check 'worker-1 has rules for web' 'worker-1에 web의 규칙이 있습니다'
