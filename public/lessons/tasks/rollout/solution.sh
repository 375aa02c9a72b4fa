kubectl get deployment {{APP}} -o yaml | yq '.spec.strategy.rollingUpdate = {"maxUnavailable": 0, "maxSurge": 1}' | kubectl replace -f -
kubectl set image deployment/{{APP}} nginx=nginx:1.28
