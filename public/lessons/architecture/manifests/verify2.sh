[ "$(kubectl get pods -l app=site,env=production -o name)" = pod/site ]
check 'The selector finds only site' '셀렉터가 site만 찾습니다'
