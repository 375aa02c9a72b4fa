kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true
kubectl -n {{NS}} create secret generic users --from-literal=ops="$(cut -d: -f2 /opt/admin/users.htpasswd)"
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: account}
spec:
  rules:
    - host: "*.{{SITE}}.example.com"
      http:
        paths:
          - {path: /status, pathType: Exact, backend: {service: {name: status, port: {number: 8081}}}}
          - {path: /, pathType: ImplementationSpecific, backend: {service: {name: account, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: back-office
  annotations:
    nginx.ingress.kubernetes.io/auth-type: basic
    nginx.ingress.kubernetes.io/auth-secret: users
    nginx.ingress.kubernetes.io/auth-secret-type: auth-map
spec:
  rules:
    - host: admin.{{SITE}}.example.com
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: admin, port: {number: 80}}}}]
EOF
