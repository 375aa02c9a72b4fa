read -r count placed <<<"$(kubectl get pods -l app=shop -o json | jq -r '[.items[] | select(.metadata.deletionTimestamp == null)] | "\(length) \(any(.spec.nodeName))"')"
[ "$placed" = true ]
mistake 'The pods already have nodes. Stop kube-scheduler before you create them.' '파드가 이미 노드에 배치되었습니다. kube-scheduler를 먼저 멈춘 뒤에 만드세요.'
[ -z "$(ssh control-plane sudo crictl ps -q --name kube-scheduler)" ]
check 'kube-scheduler is stopped' 'kube-scheduler가 멈췄습니다'
holds deployment/shop '.status.replicas >= 4'
check 'The Deployment shop has four pods' 'shop 디플로이먼트의 파드가 네 개입니다'
fact waiting "$count"
