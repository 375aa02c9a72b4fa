kubectl -n "$NS" create deployment web --image=nginx --replicas=0
{{#FAULT=account}}kubectl -n "$NS" set serviceaccount deployment web web{{/FAULT}}
kubectl -n "$NS" scale deployment web --replicas=2
sleep 5
