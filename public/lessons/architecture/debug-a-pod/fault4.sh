set -e
add_deployment orders 1 'containers: [{name: db, image: "msyql:8.4"}]'
until kubectl get pods -l app=orders | grep -q ImagePullBackOff; do sleep 2; done
