reaches() { kubectl -n "$1" exec "$2" -- wget -qO- -T 2 "backend.$NS"; }
reaches "$NS" frontend
check 'frontend reaches backend' 'frontend가 backend에 접속할 수 있습니다' 0
! reaches "$NS" batch
check 'batch is blocked' 'batch가 차단되었습니다'
! reaches default frontend
check 'Other namespaces are blocked' '다른 네임스페이스가 차단되었습니다'
allows_only ingress "$NS/run=backend" "$NS/run=frontend 80"
check 'No other pod or port is admitted' '그 밖의 파드나 포트는 허용되지 않습니다' 1
! allows egress "$NS/run=backend" '*'
extra_setting Pod/backend 'has outgoing connections that the NetworkPolicies now block' '네트워크 폴리시가 나가는 연결을 새로 차단합니다'
