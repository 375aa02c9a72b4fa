kubectl -n {{NS}} describe pods -l app=stock | grep 'probe failed'
echo 404 > /opt/answers/status.txt
kubectl -n {{NS}} get deployment stock -o yaml | sed 's|path: /ready|path: /healthz|' | kubectl replace -f -
kubectl -n {{NS}} get service stock -o yaml | sed 's/targetPort: web/targetPort: http/; s/Policy: Local/Policy: Cluster/' | kubectl replace -f -
