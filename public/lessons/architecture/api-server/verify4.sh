ssh worker-2 kubectl get nodes
check 'kubectl works on worker-2' 'worker-2에서 kubectl 동작'
