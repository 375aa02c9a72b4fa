ran_ok 'get po'
check 'You list the pods' '파드를 조회합니다'
[ "$(kubectl config view --minify -o jsonpath='{..namespace}')" = dev ]
check 'dev is your default namespace' '기본 네임스페이스가 dev입니다'
