kubectl delete website blog
sleep 5
! kubectl get deployment blog
check 'The Deployment goes with its Website'
