[ "$(kubectl config view --minify -o jsonpath='{..namespace}')" = dev ]
check 'The default namespace is dev' '기본 네임스페이스가 dev입니다'
