! ssh worker-1 test -e /etc/kubernetes/manifests/web.yaml
check 'The manifest is removed' '매니페스트가 제거되었습니다'
[ -z "$(kubectl get pods -o name)" ]
check 'The pod is gone' '파드가 사라졌습니다'
