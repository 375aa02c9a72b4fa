helm install cert-manager oci://quay.io/jetstack/charts/cert-manager -n cert-manager --create-namespace --set crds.enabled=true --wait
kubectl -n {{NS}} create secret tls company-ca --cert=/opt/ca/ca.crt --key=/opt/ca/ca.key
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: company
spec:
  ca: {secretName: company-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: billing
spec:
  secretName: billing-tls
  dnsNames: [billing.{{NS}}.svc.cluster.local]
  issuerRef: {name: company, kind: Issuer}
  duration: $(({{DAYS}} * 24))h
EOF
