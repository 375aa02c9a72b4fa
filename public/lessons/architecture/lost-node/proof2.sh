sleep 120
[ "$(for node in worker-1 worker-2; do ssh $node crictl ps -q --name shop; done | wc -l)" = 3 ]
check 'The old container keeps running'
