./etcdctl get ships/1 | grep -q cargo
check 'You overwrite the key' '키 덮어쓰기'
did 'ok \S+ etcdctl(?=.* (ships/1|--prefix)( |$)) .*--rev\S*'
check 'You read an earlier revision' '이전 리비전 읽기'
