! kubectl exec deploy/prices -c web -- ls /out
check 'The containers have separate files'
