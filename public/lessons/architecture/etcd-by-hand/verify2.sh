./etcdctl get ships/1 | grep -q cargo
check 'You overwrite the key' '키를 덮어씁니다'
ran_ok 'get .*--rev'
check 'You read an earlier revision' '이전 리비전을 읽습니다'
