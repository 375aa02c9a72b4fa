saved=$(ssh worker-1 cat /etc/iptables/rules.v4 | grep '^-')
timeout 3 kubectl -n "$NS" logs audit && k exec audit -- true
check 'kubectl logs and exec work' 'kubectl logs와 exec가 동작합니다' 4
! grep -m 1 -w 10250 <<<"$saved" | grep -E 'DROP|REJECT' && ! ssh worker-1 cat /var/lib/kubelet/config.yaml | grep '^address: 127'
check 'The repair survives a reboot' '재부팅 후에도 유지됩니다' 2
[ "$(answer receipt.txt)" = "$(cat /var/tmp/.receipt)" ]
check 'The file has the log line' '파일에 해당 로그 줄이 있습니다' 1
grep -e '--dport 23 -j DROP' <<<"$saved" && ssh worker-1 "systemctl is-enabled $UNIT | grep -qx enabled && iptables -C INPUT -p tcp --dport 23 -j DROP"
check 'Port 23 stays blocked' '23 포트가 계속 차단됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
accepts_first() { grep -m 1 -E -e '^-A INPUT( -p tcp)?( -m tcp)?( --dport 23)? -j (ACCEPT|DROP)' | grep -q ACCEPT; }
accepts_first <<<"$saved" || ssh worker-1 iptables -S INPUT | accepts_first
extra_setting Node/worker-1 'accepts port 23 before the rule that drops it' '차단 규칙보다 앞에서 23번 포트를 허용합니다'
