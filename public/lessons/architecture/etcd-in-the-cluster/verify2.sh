password=$(kubectl get secret db -o jsonpath='{.data.password}')
check 'You create the Secret db' 'db 시크릿 만들기'
did 'create secrets default/db' 'ok \S+ etcdctl .*get .*(/registry/secrets/default/db|secrets.*--prefix|--prefix.*secrets\S*)'
check 'You read its key' '그 키 읽기'
fact password "$password"
