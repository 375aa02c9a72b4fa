kubectl get deployment shop -o jsonpath='{.spec.template.spec.containers[*].envFrom[*].configMapRef.name}' | grep -Eq '(^| )sale( |$)'
check 'You apply the Deployment shop, which uses the ConfigMap sale' 'sale 컨피그맵을 쓰는 shop 디플로이먼트 적용'
kubectl get pods -l app=shop --no-headers | grep -Eq 'ConfigError|Running'
eventually 'The kubelet reports on the pod' 'kubelet이 파드의 상태 보고'
fact applied
