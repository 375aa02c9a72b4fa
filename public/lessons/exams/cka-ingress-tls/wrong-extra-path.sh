for file in /opt/certs/*.crt; do echo $file; openssl x509 -noout -text -in $file | grep DNS:; done
kubectl get ingressclass
kubectl -n {{NS}} create secret tls my-tls --cert=/opt/certs/{{PAIR}}.crt --key=/opt/certs/{{PAIR}}.key
kubectl -n {{NS}} create ingress my --class=nginx --rule='my.example.com/*=account:80,tls=my-tls' --rule='my.example.com/files*=files:80'
kubectl -n {{NS}} create ingress extra --class=nginx --rule='my.example.com/files/private*=account:80'
