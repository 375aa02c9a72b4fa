kubectl -n {{NS}} get services,ingressclasses
kubectl -n {{NS}} create ingress customers --class=nginx --rule='/*=account:80' --rule='/status=status:8081'
kubectl -n {{NS}} create secret generic admin-users --from-file=auth=/opt/admin/users.htpasswd
kubectl -n {{NS}} create ingress admin --class=nginx --rule='admin.{{SITE}}.example.com/*=admin:80' --annotation nginx.ingress.kubernetes.io/auth-type=basic --annotation nginx.ingress.kubernetes.io/auth-secret=admin-users
