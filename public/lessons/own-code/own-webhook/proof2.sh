sleep 5
kubectl get pod old | grep Running; happened 0
! kubectl get pod old; happened 1
