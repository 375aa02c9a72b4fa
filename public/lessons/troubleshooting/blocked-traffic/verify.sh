kubectl exec client -- wget -qO- -T 3 "$APP"
check 'client reaches {{APP}} by name' 'client가 이름으로 {{APP}}에 접속할 수 있습니다'
! kubectl exec client -- wget -qO- -T 3 "$(kubectl get pod other -o jsonpath='{.status.podIP}')"
check 'other is still blocked' 'other는 여전히 차단되어 있습니다' 0
# 10.96.0.0/12 has the addresses of Services, which a policy never sees.
allows_only egress default/run=client "default/run=$APP" '* 53,53/UDP' kube-system/ '*/k8s-app=kube-dns' 10.96.0.0/12
check 'Applications that are added later are blocked too' '나중에 추가되는 애플리케이션도 차단됩니다' 0
