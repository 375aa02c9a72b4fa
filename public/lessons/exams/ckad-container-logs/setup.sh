set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
k create configmap queues --from-literal="labels=amqp://$NS/labels" --from-literal="invoices=amqp://$NS/invoices"
script='echo "ERROR {{CODE}} $0 on $HOSTNAME"; echo ERROR E99 slow; for i in $(seq 12); do echo INFO request $i; done; exec sleep infinity'
add_deployment dispatch 2 "containers: [{name: api, image: 'busybox:1.36', command: [sh, -c, '$script', api]}, {name: worker, image: 'busybox:1.36', command: [sh, -c, '$script', worker]}]"
script='case $QUEUE_URL in amqp://*/labels) exec sleep infinity;; esac; echo "FATAL $HOSTNAME needs the labels queue in QUEUE_URL"; exit 1'
add_deployment labeler 1 "containers: [{name: app, image: 'busybox:1.36', command: [sh, -c, '$script']}]"
await_deployments dispatch
sleep 5
