kubectl logs deploy/shop 2>&1 | grep -q '10250.*refused'
check 'Logs come from the kubelet'
