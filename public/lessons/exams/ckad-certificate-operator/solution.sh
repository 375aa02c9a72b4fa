kubectl -n {{NS}} get issuers,clusterissuers,certificates
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: visa}
spec:
  secretName: visa-tls
  dnsNames: [visa.{{NS}}.svc]
  duration: $(({{DAYS}} * 24))h
  issuerRef: {name: internal, kind: ClusterIssuer}
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: visa
spec:
  replicas: 1
  selector:
    matchLabels:
      app: visa
  template:
    metadata:
      labels:
        app: visa
    spec:
      containers:
        - name: app
          image: example/shop:1
          ports:
            - containerPort: 8080
          volumeMounts:
            - name: tls
              mountPath: /etc/tls
      volumes:
        - name: tls
          secret:
            secretName: visa-tls
EOF
kubectl -n {{NS}} delete certificate retired
kubectl -n {{NS}} delete secret old-tls
