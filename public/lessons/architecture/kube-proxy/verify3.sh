! ssh worker-1 lsmod | grep -q '^br_netfilter'
check 'The module is unloaded' '모듈을 내립니다'
ran_ok 'curl .*:8080' && ran_failed 'curl .*(10\.96\.0\.81| cart$)'
check 'Call the pod and the Service' '파드와 서비스를 호출합니다'
