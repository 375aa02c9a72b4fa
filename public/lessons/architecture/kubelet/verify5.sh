ssh worker-1 systemctl is-active kubelet; kubelet=$?
[ $kubelet != 0 ] && did 'delete pods|ok \S+ kubectl .*rollout restart'
mistake 'Replacing pods cannot help: only the kubelet of worker-1 can start or remove them.' '파드를 교체해도 소용없습니다. 파드를 시작하고 지울 수 있는 것은 worker-1의 kubelet뿐입니다.'
[ $kubelet = 0 ] && [ "$(kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
check 'worker-1 is Ready' 'worker-1을 Ready로 만들기'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop answers' '쇼핑몰 응답'
