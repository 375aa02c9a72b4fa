did 'read pods \S+ \S+ (app==?shop,env==?test|env==?test,app==?shop)'
check 'You try the selector' '셀렉터를 써 보기'
fact selected "$(kubectl get pods -l app=shop,env=test -o jsonpath='{.items[*].metadata.name}')"
