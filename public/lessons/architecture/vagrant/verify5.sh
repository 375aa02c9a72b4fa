ssh w1-k8s journalctl -u kubelet -n 5 | grep -q 'runtime endpoint address was not specified' && ! ssh w1-k8s systemctl is-active kubelet
mistake 'The flag was only the first error. Without dockershim, this kubelet has no runtime to call.' '플래그는 첫 번째 오류일 뿐입니다. dockershim이 없으면 이 kubelet에는 호출할 런타임이 없습니다.'
[ "$(kubectl get node w1-k8s -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]
check 'w1-k8s is Ready' 'w1-k8s를 Ready로 만들기'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop answers' '쇼핑몰 응답'
