[ "$(kubectl get pv -o name | wc -l)" = 1 ] && [ "$(kubectl get volumeattachments -o jsonpath='{..nodeName}')" = worker-2 ]
check 'The only volume is attached to worker-2'
