{{#FAULT=cordon}}kubectl cordon worker-1 worker-2{{/FAULT}}
kubectl create deployment "$APP" --image=nginx --replicas=0
kubectl set resources deployment "$APP" --requests=cpu={{#FAULT=cpu}}200{{/FAULT}}{{#FAULT=selector|cordon}}200m{{/FAULT}}
{{#FAULT=selector}}kubectl patch deployment "$APP" -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"Linux"}}}}}'{{/FAULT}}
kubectl scale deployment "$APP" --replicas=2
sleep 5
