[ "$(kubectl get pods -n kube-system -l k8s-app=kube-dns --sort-by=.spec.nodeName -o jsonpath='{..nodeName}')" = 'worker-1 worker-2' ]
check 'One DNS pod was on the dead node'
