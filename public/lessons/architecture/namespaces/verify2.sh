did 'read pods'
check 'You list the pods' '파드 조회'
[ "$(kubectl config view --minify -o jsonpath='{..namespace}')" = dev ]
check 'dev is your default namespace' '기본 네임스페이스를 dev로 설정'
