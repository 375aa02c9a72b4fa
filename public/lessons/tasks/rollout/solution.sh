kubectl patch deployment {{APP}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0,"maxSurge":1}}}}'
kubectl set image deployment/{{APP}} nginx=nginx:1.28
