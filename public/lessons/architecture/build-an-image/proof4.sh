page=$(for i in $(seq 10); do curl -sS "worker-1:$(kubectl get service menu -o jsonpath='{..nodePort}')"; done | sort -u)
[[ $page = *onion* ]]; happened 0
[ "$page" = 'Today: tomato soup' ]; happened 1
[ -z "$page" ]; happened 2
kubectl get events | grep -q 'already present on machine'
check 'An event says why'
