ran_ok 'get .*(kube-system|-A|--all-namespaces)'
check "You list the cluster's own pods" '클러스터 자체의 파드를 조회합니다'
