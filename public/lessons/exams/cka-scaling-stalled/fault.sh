set -e
sed -i 's/--controllers=.*/--controllers=*,-replicaset,-cronjob,bootstrapsigner,tokencleaner/; /image:/s/controller-manager/controler-manager/' /etc/kubernetes/manifests/kube-controller-manager.yaml
sleep 30
k scale deployment checkout --replicas="$COUNT"
