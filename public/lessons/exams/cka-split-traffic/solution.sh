kubectl -n {{NS}} get pods --show-labels
kubectl -n {{NS}} set selector service store app=store,track=stable
kubectl -n {{NS}} create service nodeport store-preview --tcp=80:8080 --node-port={{PORT}}
kubectl -n {{NS}} set selector service store-preview app=store,track=preview
kubectl -n {{NS}} get pods -l app=store,track=stable -o custom-columns=:metadata.name --no-headers > /opt/answers/store-pods.txt
