sleep 60
ssh worker-1 curl -s -m 2 10.96.0.80
check 'The rules do not expire'
