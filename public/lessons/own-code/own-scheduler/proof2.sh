sleep 10
[ "$(kubectl get pods | grep -Ec '^(shop|scheduler)-.*Pending')" = 5 ]
check 'Five pods stay Pending'
[ "$(wc -l < ~/scheduler.mjs)" = 20 ]
check 'It has twenty lines'
