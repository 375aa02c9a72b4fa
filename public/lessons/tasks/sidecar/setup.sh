set -e
kubectl create deployment "$APP" --image=busybox -- sh -c 'mkdir -p /logs; while true; do echo processed >> /logs/app.log; sleep 10; done'
kubectl rollout status deployment "$APP"
