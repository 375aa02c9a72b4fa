kubectl -n {{NS}} debug vault -c inspect --image=busybox:1.36 -- sleep 3600
sleep 10
kubectl -n {{NS}} exec vault -c inspect -- netstat -ltn
echo {{PORT}} > /opt/answers/vault-port.txt
kubectl -n {{NS}} get service vault -o yaml | sed 's/targetPort: http/targetPort: {{PORT}}/' | kubectl replace -f -
