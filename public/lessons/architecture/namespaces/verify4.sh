! kubectl get deployment shop -n production
mistake 'The real shop is gone. A command without `-n` goes to the namespace of your context.' '실제 쇼핑몰이 지워졌습니다. `-n`이 없는 명령은 컨텍스트의 네임스페이스로 갑니다.'
[ "$(kubectl config view --minify -o jsonpath='{..namespace}')" = production ]
check 'production is your default namespace' '기본 네임스페이스를 production으로 설정'
phase=$(kubectl get namespace dev -o jsonpath='{.status.phase}')
[ "$phase" != Active ]
check 'dev is being deleted' 'dev 삭제'
[ -z "$phase" ]
eventually 'Everything in it is gone' '그 안의 모든 것 제거'
