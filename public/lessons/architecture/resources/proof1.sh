[ "$(kubectl get nodes worker-1 worker-2 -o jsonpath='{..capacity.cpu}')" = '4 4' ]
check 'Each worker has 4 CPUs'
