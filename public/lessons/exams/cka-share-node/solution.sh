kubectl describe node worker-1 | grep -A 8 -E '^Allocat'
memory=$(kubectl get node worker-1 -o jsonpath='{.status.allocatable.memory}')
share=$((${memory%Ki} / 1024 * 16 / 100))Mi
kubectl -n {{NS}} scale deployment {{APP}} --replicas=0
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{APP}}
spec:
  replicas: 3
  selector:
    matchLabels:
      app: {{APP}}
  template:
    metadata:
      labels:
        app: {{APP}}
    spec:
      initContainers:
        - name: prepare
          image: busybox
          command: [echo, prepared]
          resources:
            requests:
              cpu: 100m
              memory: $share
            limits:
              cpu: 100m
              memory: $share
      containers:
        - name: main
          image: nginx
          resources:
            requests:
              cpu: 100m
              memory: $share
            limits:
              cpu: 100m
              memory: $share
EOF
