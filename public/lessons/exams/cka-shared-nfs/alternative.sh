cat /etc/exports
exit
ssh worker-2
sudo -i
apt-get update && apt-get install -y nfs-common
exit
exit
ssh control-plane
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: assets}
spec:
  storageClassName: nfs
  accessModes: [ReadWriteMany]
  capacity: {storage: 5Gi}
  nfs: {server: control-plane, path: "/srv/{{EXPORT}}"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: assets}
spec:
  accessModes: [ReadWriteMany]
  storageClassName: nfs
  volumeName: assets
  resources: {requests: {storage: 1Gi}}
EOF
kubectl -n {{NS}} patch deployment site -p '{"spec":{"template":{"spec":{"volumes":[{"name":"assets","persistentVolumeClaim":{"claimName":"assets"}}],"containers":[{"name":"web","volumeMounts":[{"name":"assets","mountPath":"/usr/share/nginx/html"}]}]}}}}'
