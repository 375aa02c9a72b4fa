did 'read pods (kube-system/)?\*'
check "You list the cluster's own pods" '클러스터 자체의 파드 조회'
