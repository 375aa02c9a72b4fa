# One pod on every node. A toleration lets it
# run on the control plane node too.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: lookout
spec:
  selector:
    matchLabels:
      app: lookout
  template:
    metadata:
      labels:
        app: lookout
    spec:
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      containers:
        - name: lookout
          image: busybox:1.37
          command: ["sh", "-c", "echo all is well; sleep 86400"]
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
