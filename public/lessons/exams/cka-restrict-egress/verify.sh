reaches() { k exec deploy/importer -- curl -sm 1 -o /dev/null "$1"; }

k get networkpolicy importer && ! reaches admin
check 'Other pods in the namespace are unreachable' '네임스페이스의 다른 파드에 접속할 수 없습니다' 2
! reaches "customers.$DATA"
check "Other pods in $DATA are unreachable" "$DATA 네임스페이스의 다른 파드에 접속할 수 없습니다" 3
! reaches example.com
check 'The internet is unreachable' '인터넷에 접속할 수 없습니다' 1
# 10.96.0.0/12 has the addresses of Services, which a policy never sees.
allows_only egress "$NS/app=importer" "$NS/app=queue" "$DATA/app=archive" kube-system/k8s-app=kube-dns 'kube-system/ 53,53/UDP' '*/k8s-app=kube-dns 53,53/UDP' 10.96.0.0/12
check 'No other pod or address is reachable on any port' '그 밖의 파드나 주소에는 어떤 포트로도 접속할 수 없습니다' 3
reaches queue && reaches "archive.$DATA"
check 'The importer reaches queue and archive by name' '임포터가 이름으로 queue와 archive에 접속합니다' 0
k exec console -- wget -qO- -T 1 importer && allows ingress "$NS/app=importer" '*'
check 'Incoming connections are unaffected' '들어오는 연결에 영향이 없습니다' 0
is_open() { allows ingress "$1" '*' && allows egress "$1" '*'; }
k exec console -- wget -qO- -T 1 admin && is_open "$NS/app!=importer" && is_open "$DATA/"
check 'The traffic of other pods is unaffected' '다른 파드의 트래픽에 영향이 없습니다' 0
unchanged deployment/{importer,queue,admin} && NS=$DATA unchanged deployment/{archive,customers}
check 'The Deployments are unchanged' '디플로이먼트가 그대로입니다' 0
available importer queue admin && NS=$DATA available archive customers
check 'The Deployments are available' '디플로이먼트가 사용 가능합니다' 0
report_extras networkpolicies
