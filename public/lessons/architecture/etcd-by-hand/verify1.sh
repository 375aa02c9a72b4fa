etcdctl get ships/1 | grep -q Aurora
check 'The key ships/1 is stored' 'ships/1 키가 저장되었습니다'
