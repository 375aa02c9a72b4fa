[ "$(kubectl get pod "kube-$PART-control-plane" -n kube-system -o jsonpath='{.status.containerStatuses[0].ready}')" = true ]
check 'The control plane is healthy' '컨트롤 플레인이 정상입니다' 2
[ "$(kubectl get deployment "$APP" -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'Both pods are ready' '두 파드가 준비되었습니다'
