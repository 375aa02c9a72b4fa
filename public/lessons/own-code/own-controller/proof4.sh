kubectl delete website blog
sleep 5
! kubectl get deployment blog
check 'The Deployment goes with its Website'
! kubectl get websites,deployments,replicasets -o name | grep lesson-check
check 'The test leaves nothing behind'
