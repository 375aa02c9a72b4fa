cat /etc/exports
exit
ssh worker-2
sudo apt-get update
sudo apt-get install -y nfs-common
exit
ssh control-plane
server=$(kubectl get node control-plane -o jsonpath='{.status.addresses[?(@.type=="InternalIP")].address}')
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: assets}
spec:
  storageClassName: ""
  accessModes: [ReadWriteMany]
  capacity: {storage: 5Gi}
  nfs: {server: $server, path: "/srv/{{EXPORT}}"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: assets}
spec:
  accessModes: [ReadWriteMany]
  storageClassName: ""
  resources: {requests: {storage: 5Gi}}
EOF
kubectl -n {{NS}} get deployment site -o yaml | yq '.spec.template.spec.volumes = [{"name": "assets", "persistentVolumeClaim": {"claimName": "assets"}}] | .spec.template.spec.containers[0].volumeMounts = [{"name": "assets", "mountPath": "/usr/share/nginx/html"}]' | kubectl replace -f -
