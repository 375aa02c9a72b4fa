kubectl -n {{NS}} create service loadbalancer public --tcp={{PORT}}:8080
kubectl -n {{NS}} set selector service public app=store
sleep 60
kubectl -n {{NS}} get service public --no-headers | awk '{ print $4 }' > /opt/answers/address.txt
