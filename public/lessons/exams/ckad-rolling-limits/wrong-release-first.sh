kubectl -n {{NS}} patch deployment tickets -p '
metadata:
  annotations: {kubernetes.io/change-cause: Release 2}
spec:
  template:
    spec:
      containers:
        - name: app
          image: example/shop:2
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}'
kubectl -n {{NS}} rollout status deployment tickets
kubectl -n {{NS}} patch deployment tickets -p '{"spec":{"minReadySeconds":{{WAIT}},"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
