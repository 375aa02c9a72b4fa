kubectl get node worker-1 -o jsonpath='{.spec.taints}' | grep -q unreachable
check 'The node is tainted'
