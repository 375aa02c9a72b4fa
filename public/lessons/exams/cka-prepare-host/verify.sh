[ -z "$(swapon --show)" ] && ! grep -E '^[^#]*\sswap\s' /etc/fstab
check 'Swap is off, also after a reboot' '스왑이 꺼져 있고 재부팅 후에도 유지됩니다' 1
lsmod | grep -w br_netfilter && cat /etc/modules /etc/modules-load.d/*.conf | grep -x ' *br_netfilter *'
check 'br_netfilter is loaded, also after a reboot' 'br_netfilter가 로드되었고 재부팅 후에도 유지됩니다' 1
[ "$(sysctl -n net.ipv4.ip_forward)" = 1 ] && cat /etc/sysctl.d/*.conf /etc/sysctl.conf | grep -E '^ *net.ipv4.ip_forward' | tail -n 1 | grep -E '= *1'
check 'IP forwarding is on, also after a reboot' 'IP 포워딩이 켜져 있고 재부팅 후에도 유지됩니다' 2
[ "$({ kubeadm version -o short; kubelet --version; kubectl version --client; } | grep -c "v{{KUBERNETES_VERSION}}.$PATCH$")" = 3 ]
check "The three packages are at {{KUBERNETES_VERSION}}.$PATCH" "세 패키지가 {{KUBERNETES_VERSION}}.$PATCH 버전입니다" 2
[ "$(apt-mark showhold | grep -cxE 'kubeadm|kubelet|kubectl')" = 3 ]
check 'The packages are held' '패키지 버전이 고정되었습니다' 1
systemctl is-active inventory
check 'inventory runs' 'inventory가 실행 중입니다' 0
grep '^tmpfs /srv/inventory' /etc/fstab
check 'Its mount stays in /etc/fstab' '마운트가 /etc/fstab에 남아 있습니다' 0
! command -v containerd && ! command -v crio && ! command -v dockerd
check 'No runtime is installed' '런타임이 설치되지 않았습니다' 0
