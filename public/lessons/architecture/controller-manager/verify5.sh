manifest=$(ssh control-plane cat /etc/kubernetes/manifests/kube-controller-manager.yaml)
grep -q '^[^#]*-replicaset' <<<"$manifest"
isOff=$?
[ "$isOff" = 0 ] && did 'ok \S+ kubectl .*rollout restart|create pods \S+ from'
mistake 'No kubectl command starts a controller. Every ReplicaSet stays empty until you repair the file.' 'kubectl 명령으로는 컨트롤러를 시작할 수 없습니다. 파일을 고칠 때까지 새 레플리카셋은 계속 비어 있습니다.'
[ -n "$manifest" ] && [ "$isOff" != 0 ]
check 'No controller is switched off' '모든 컨트롤러 켜기'
[ "$(kubectl get deployment cart -o jsonpath='{.status.readyReplicas}')" = 2 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'cart answers with two pods' 'cart가 파드 두 개로 응답'
