kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: {{PERSON}} }
spec:
  request: $(base64 -w0 ~/{{PERSON}}.csr)
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
EOF
kubectl certificate approve {{PERSON}}; sleep 2
kubectl get csr {{PERSON}} -o jsonpath='{.status.certificate}' | base64 -d > ~/{{PERSON}}.crt
kubectl create role pod-lister --verb=list --resource=pods
kubectl create rolebinding {{PERSON}} --role=pod-lister --user={{PERSON}}
