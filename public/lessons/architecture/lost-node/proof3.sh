sleep 10
[ -z "$(kubectl get node worker-1 -o jsonpath='{.spec.taints}')" ]
check 'The taint is gone'
