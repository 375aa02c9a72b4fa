files=$(ssh worker-1 "find /etc/kubernetes/manifests -maxdepth 1 ! -type d ! -name '.*'"); listed=$?
[ -n "$files" ] && did 'delete pods'
mistake 'kubectl deletes only the mirror pod. The shop runs for as long as a file describes it.' 'kubectl은 미러 파드만 지웁니다. 파일에 적혀 있는 한 shop은 계속 실행됩니다.'
ssh control-plane "grep -rq 'name: kube-apiserver' /etc/kubernetes/manifests"
check 'The API server is restored' 'API 서버 복구'
[ $listed = 0 ] && [ -z "$files" ]
check 'Nothing tells worker-1 to run the shop' 'worker-1이 shop을 실행할 이유 없애기'
! ssh worker-1 pgrep -x shop && kubectl get --raw /readyz --request-timeout=1s
eventually 'kubectl works, and the shop is gone' 'kubectl 복구와 shop 제거'
