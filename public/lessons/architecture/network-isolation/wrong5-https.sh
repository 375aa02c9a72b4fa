echo '    - ports: [{port: 53, protocol: UDP}, {port: 53}, {port: 443}]' >> egress.yaml
kubectl apply -f egress.yaml
