curl -s -m 1 localhost:2379/version
check 'Your etcd runs' '내 etcd 실행'
first=$(./etcdctl get ships/1 | grep .) && second=$(./etcdctl get ships/2 | grep .)
check 'You put both keys' '키 두 개를 저장해 보기'
fact "$first" "$second"
