ssh w1-k8s kubelet --version | grep -q 'v1\.24'
check 'w1-k8s has the kubelet of 1.24' 'w1-k8s에 1.24의 kubelet 설치'
[ "$(kubectl get node w1-k8s -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = Unknown ]
eventually 'About a minute passes' '1분쯤 기다리기'
fact journal "$(ssh w1-k8s journalctl -u kubelet -n 10 | grep -o 'unknown flag: [a-z-]*' | tail -n 1)"
