# Four seconds allow two retransmissions, which must not reach the other pod.
one=$(for i in $(seq 40); do curl -s -m 4 worker-1:30080; done | wc -l)
two=$(for i in $(seq 40); do curl -s -m 4 worker-2:30080; done | wc -l)
[ "$one" = 40 ] && [ "$two" -gt 10 ] && [ "$two" -lt 30 ]
check 'Only requests that enter at worker-2 fail'
[ "$(kubectl get nodes worker-1 worker-2 -o jsonpath='{..podCIDR}')" = '10.244.1.0/24 10.244.2.0/24' ]
check 'The ranges are those of the text'
