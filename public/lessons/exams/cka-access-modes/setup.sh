set -e
kubectl create namespace "$NS"

volume() {
  kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1, labels: {$4}}
spec:
  storageClassName: manual
  accessModes: [$2]
  capacity: {storage: $3}
  hostPath: {path: /srv/$1, type: DirectoryOrCreate}
EOF
}
volume disk-a ReadWriteOnce 1Gi
volume disk-b ReadOnlyMany 1Gi 'edition: draft'
volume disk-c ReadWriteOncePod 2Gi
volume disk-d ReadOnlyMany 4Gi "edition: $EDITION"
add_deployment indexer 1 'containers: [{name: app, image: nginx}]'
await_deployments
