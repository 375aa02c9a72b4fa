kubectl describe pod shop | grep -q 'Failed to pull image "example/shpo:1"'
check 'An event names the image'
kubectl set image pod/shop shop=example/shop:1 && kubectl wait pod/shop --for=condition=Ready --timeout=1m
check 'The command in the explanation repairs it'
