! for node in control-plane worker-1 worker-2; do ssh $node ip address; done | grep -F 10.96.0.80
check 'No machine has the address'
