sleep 15
! kubectl get deployment blog
check 'The Deployment does not come back later'
