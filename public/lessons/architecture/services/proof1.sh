kubectl exec client -- curl -s -m 2 "$(kubectl get pods -l app=shop -o jsonpath='{..podIP}'):8080"
check 'The replacement responds at its own address'
