kubectl get ingressclasses
kubectl -n {{NS}} create ingress site --class=nginx --rule='{{SITE}}.example.com/*=site:8000' --dry-run=client -o yaml | kubectl replace -f -
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: api
  annotations:
    nginx.ingress.kubernetes.io/use-regex: "true"
    nginx.ingress.kubernetes.io/rewrite-target: /$2
spec:
  ingressClassName: nginx
  rules:
    - host: {{SITE}}.example.com
      http:
        paths:
          - path: /api(/|$)(.*)
            pathType: ImplementationSpecific
            backend: {service: {name: api, port: {number: 8000}}}
EOF
