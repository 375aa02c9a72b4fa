kubectl exec report -- ls /var/run/secrets/kubernetes.io/serviceaccount | grep token
check 'The pod has a token'
