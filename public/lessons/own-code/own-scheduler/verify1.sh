read -r count placed <<<"$(kubectl get pods -l app=shop -o json | jq -r '[.items[] | select(.metadata.deletionTimestamp == null)] | "\(length) \(any(.spec.nodeName))"')"
[ "$placed" = true ]
mistake 'The pods already have nodes. Stop kube-scheduler before you create them.' '파드가 이미 노드에 배치되었습니다. kube-scheduler를 먼저 멈춘 뒤에 만드세요.'
running=$(ssh control-plane sudo crictl ps -q --name kube-scheduler)
[ $? = 255 ] && [ -z "$count" ]
mistake 'The whole machine `control-plane` is off or cut off, and your scheduler will need its API server. Bring it back, and stop only kube-scheduler.' '`control-plane` 머신 전체가 꺼졌거나 연결이 끊겼습니다. 내 스케줄러에도 API 서버가 필요하므로, 머신을 되돌린 뒤 kube-scheduler만 멈추세요.'
[ -z "$running" ]
check 'kube-scheduler is stopped' 'kube-scheduler가 멈췄습니다'
holds deployment/shop '.status.replicas >= 4'
check 'The Deployment shop has four pods' 'shop 디플로이먼트의 파드가 네 개입니다'
fact waiting "$count"
if ssh control-plane test -e /etc/kubernetes/manifests/kube-scheduler.yaml; then fact manifest; fi
