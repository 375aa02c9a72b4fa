curl -sS "worker-1:$(kubectl get service menu -o jsonpath='{..nodePort}')" | grep -q 'tomato soup'
check 'The Service returns the page'
