[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler stays stopped' 'kube-scheduler가 계속 멈춰 있습니다' 0
holds deployment/scheduler '.status.replicas > 0'
check 'You deploy your scheduler' '내 스케줄러를 배포합니다'
fact pending "$(kubectl get pods --field-selector spec.nodeName= -o jsonpath='{.items[*].metadata.name}')"
