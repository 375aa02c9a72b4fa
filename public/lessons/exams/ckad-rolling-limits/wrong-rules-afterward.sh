kubectl -n {{NS}} set image deployment tickets app=example/shop:2
kubectl -n {{NS}} rollout status deployment tickets
kubectl -n {{NS}} patch deployment tickets -p '{"spec":{"minReadySeconds":{{WAIT}},"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"app","readinessProbe":{"httpGet":{"path":"/healthz","port":8080}}}]}}}}'
kubectl -n {{NS}} annotate deployment tickets kubernetes.io/change-cause='Release 2'
kubectl -n {{NS}} rollout status deployment tickets
