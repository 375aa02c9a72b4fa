modules=$(ssh worker-1 lsmod) && ! grep -q '^br_netfilter' <<<"$modules"
check 'The module is unloaded' '모듈 내리기'
did 'request \S+:8080 200' && did 'request (10\.96\.0\.81|cart\S*):80 failed'
check 'Call the pod and the Service' '파드와 서비스 호출'
if did 'request (10\.96\.0\.81|cart(\.default\S*)?):80 failed \S+ from default/\S+'; then fact service failed; fi
