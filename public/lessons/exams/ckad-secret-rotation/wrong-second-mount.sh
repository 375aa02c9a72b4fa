kubectl -n {{NS}} create secret generic smtp --from-literal='password=m@il$Box-{{CODE}}'
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mailer
  template:
    metadata:
      labels:
        app: mailer
    spec:
      containers:
        - name: app
          image: example/shop:1
          env:
            - name: SMTP_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: smtp
                  key: password
          volumeMounts:
            - name: signing
              mountPath: /etc/signing
              readOnly: true
      volumes:
        - name: signing
          secret:
            secretName: signing
            defaultMode: 0400
            items:
              - key: current
                path: dkim.key
EOF
kubectl -n {{NS}} get secret signing -o jsonpath='{.data.retired}' | base64 -d > /opt/answers/retired-key.txt
kubectl -n {{NS}} patch deployment mailer -p '{"spec":{"template":{"spec":{"volumes":[{"name":"all","secret":{"secretName":"signing"}}],"containers":[{"name":"app","volumeMounts":[{"name":"all","mountPath":"/keys"}]}]}}}}'
