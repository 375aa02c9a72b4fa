answer condition.txt | grep -ix DiskPressure
check 'The answer names the condition' '답안에 해당 컨디션이 적혀 있습니다' 1
ssh worker-1 "! systemctl is-active $UNIT"
check 'The service is stopped' '서비스가 중지되었습니다' 1
ssh worker-1 "! systemctl is-enabled $UNIT | grep -qx enabled"
check 'It does not start at boot' '부팅할 때 시작되지 않습니다' 1
[ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="DiskPressure")].status}')" = False ]
check 'The condition is cleared' '컨디션이 해소되었습니다' 2
rolled_out reports 2
check 'reports has two ready pods' 'reports 파드 2개가 준비되었습니다' 2
[ "$(ssh worker-1 stat -c %s /var/backups/ledger.tar)" = $((6 << 30)) ]
check 'The backups are kept' '백업이 보존되어 있습니다' 0
ssh worker-1 sha256sum /var/lib/kubelet/config.yaml | cmp - /var/tmp/.kubelet-config
check 'The kubelet configuration is unchanged' 'kubelet 설정이 그대로입니다' 0
unchanged deployment/reports
check 'The Deployment reports is unchanged' 'reports 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
