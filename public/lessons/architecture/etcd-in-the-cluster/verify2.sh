kubectl get secret db
check 'You create the Secret db' 'db 시크릿을 만듭니다'
ran_ok 'etcdctl get .*(secrets/default/db\b|secrets.*--prefix|--prefix.*secrets)'
check 'You read its key' '그 키를 읽습니다'
