[ "$(answer plugin.txt)" = "$PLUGIN" ]
check 'The answer names the plugin' '답안에 해당 플러그인이 적혀 있습니다' 1
ssh worker-1 'cd /etc/cni/net.d && grep -w bridge "$(ls | grep -E "[.](conf|conflist|json)$" | head -n 1)"'
check 'The original network configuration is in effect' '원래 네트워크 설정이 적용됩니다' 2
rolled_out media 2 && inside billing curl -fsm 2 media
check 'Both replicas of media serve billing' 'media 레플리카 2개가 billing의 요청을 처리합니다' 4
unchanged deployment/media
check 'The Deployment media is unchanged' 'media 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
