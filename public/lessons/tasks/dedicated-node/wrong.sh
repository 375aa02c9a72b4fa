kubectl taint node {{NODE}} team={{TEAM}}:NoSchedule
kubectl create deployment jobs --image=nginx --replicas=3
kubectl patch deployment jobs -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"team","operator":"Exists"}]}}}}'
