kubectl describe pods -l app={{APP}} | grep -i fail
kubectl patch deployment {{APP}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.28","imagePullPolicy":"IfNotPresent"}]}}}}'
