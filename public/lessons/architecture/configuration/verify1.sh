kubectl get deployment shop
check 'You apply the Deployment shop' 'shop 디플로이먼트 적용'
kubectl get pods -l app=shop --no-headers | grep -Eq 'ConfigError|Running'
eventually 'The kubelet reports on the pod' 'kubelet이 파드의 상태 보고'
