sleep 15
kubectl get deployment blog; happened 0
available controller && ! kubectl get deployment blog; happened 1
! kubectl get website blog; happened 2
