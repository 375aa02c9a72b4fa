[ "$(kubectl -n kube-system get pods -l tier=control-plane -o jsonpath='{.items[*].status.containerStatuses[0].ready}')" = 'true true true true' ]
check 'The control plane pods are ready' '컨트롤 플레인 파드가 준비되었습니다' 2
answer controller.txt | grep -ixE -e '-?replicaset([- ]controller)?'
check 'The answer names the controller' '답안에 해당 컨트롤러가 적혀 있습니다' 1
rolled_out checkout "$COUNT"
check "checkout has $COUNT ready pods" "checkout 파드 ${COUNT}개가 준비되었습니다" 3
grep -E '^ *- .?--controllers=' /etc/kubernetes/manifests/kube-controller-manager.yaml | grep -E '[,=]-cronjob'
check 'The CronJob controller stays off' '크론잡 컨트롤러가 꺼진 상태로 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
controllers=$(grep -E '^ *- .?--controllers=' /etc/kubernetes/manifests/kube-controller-manager.yaml | cut -d= -f2 | tr , '\n')
grep -m 1 cronjob <<<"$controllers" | grep -qv '^-' || grep '^-' <<<"$controllers" | grep -qv cronjob || ! grep -qF '*' <<<"$controllers"
extra_setting kube-controller-manager 'runs the CronJob controller, or lacks another controller' '크론잡 컨트롤러가 켜져 있거나 다른 컨트롤러가 꺼져 있습니다'
