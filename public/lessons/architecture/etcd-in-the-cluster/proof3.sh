sleep 60
! kubectl get pod web
check 'Nothing writes the key back'
