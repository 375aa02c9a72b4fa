set -e
sed -i "s/:6443/:$PORT/" /etc/kubernetes/scheduler.conf
crictl stop "$(crictl ps -q --name kube-scheduler)"
add_app catalog 2
add_app indexer 1 'schedulerName: batch-scheduler'
sleep 15
