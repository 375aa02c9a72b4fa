curl -s localhost:2379/v2/keys/color | grep -q red
check 'You set the key through API 2' 'API 2로 키 저장'
did 'ok \S+ (etcdctl (.* )?(set|mk|update)|curl)' 'ok \S+ etcdctl (.* )?get (.* )?color'
check 'You read it' '키를 읽어 보기'
if ETCDCTL_API=3 ./etcdctl get color | grep -q .; then fact stored; else fact absent; fi
