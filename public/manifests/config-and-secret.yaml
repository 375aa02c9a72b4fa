# A ConfigMap and a Secret, passed to a
# container as environment variables and files.
apiVersion: v1
kind: ConfigMap
metadata:
  name: greeting
data:
  GREETING: hello from a ConfigMap
  index.html: |
    <h1>Hello</h1>
---
apiVersion: v1
kind: Secret
metadata:
  name: greeting-password
stringData:
  PASSWORD: correct horse battery staple
---
apiVersion: v1
kind: Pod
metadata:
  name: greeter
  labels:
    app: greeter
spec:
  containers:
    - name: web
      image: nginx:1.29
      env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              name: greeting-password
              key: PASSWORD
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
      envFrom:
        - configMapRef:
            name: greeting
      volumeMounts:
        - name: page
          mountPath: /usr/share/nginx/html
  volumes:
    - name: page
      configMap:
        name: greeting
        items:
          - key: index.html
            path: index.html
