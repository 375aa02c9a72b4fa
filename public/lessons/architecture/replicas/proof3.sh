[ -z "$(kubectl get pods -l app=debug -o jsonpath='{..ownerReferences}')" ]
check 'The relabeled pod has no owner'
before=$(kubectl get pods -o jsonpath='{..uid} {..image}')
kubectl set image replicaset/shop shop=example/shop:3
sleep 5
[ "$(kubectl get pods -o jsonpath='{..uid} {..image}')" = "$before" ]
check 'A new image in a ReplicaSet leaves its pods alone, as the next step says'
