lookup() { k exec console -- nslookup "$1."; }
corefile=$(kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}')
wiki=$(k get service wiki -o jsonpath='{.spec.clusterIP}')

grep 'kind: ConfigMap' /opt/answers/coredns.yaml && grep 'kubernetes cluster.local' /opt/answers/coredns.yaml && ! grep -F -e "$ZONE" -e old.test /opt/answers/coredns.yaml
check 'The original ConfigMap is saved' '원래 컨피그맵이 저장되었습니다' 1
lookup "printer.$ZONE" | grep -wF 10.20.0.7 && lookup "scanner.$ZONE" | grep -wF 10.20.0.9 && [[ $corefile != *10.20.0.* ]]
check 'The zone is forwarded to site-dns' '영역이 site-dns로 전달됩니다' 3
[[ $corefile != *" $wiki "* ]] && lookup wiki.old.test | grep -wF "$wiki"
check 'The old name follows the Service wiki' '예전 이름이 wiki 서비스를 가리킵니다' 3
lookup "wiki.$NS.svc.cluster.local"
check 'Cluster names resolve' '클러스터 이름이 조회됩니다' 0
lookup example.com
check 'Internet names resolve' '인터넷 이름이 조회됩니다' 0
