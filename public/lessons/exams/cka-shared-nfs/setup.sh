set -e
kubectl create namespace "$NS"

add_echo billing
add_deployment site 2 'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: site}}, matchLabelKeys: [pod-template-hash]}], containers: [{name: web, image: nginx}]'
apt-get update
apt-get install -y nfs-kernel-server
mkdir -p "/srv/$EXPORT"
echo "edition $SEED" > "/srv/$EXPORT/index.html"
echo "/srv/$EXPORT *(rw,sync,no_subtree_check,no_root_squash)" >> /etc/exports
exportfs -ra
ssh worker-1 'apt-get update && apt-get install -y nfs-common'
await_deployments
