set -e
kubectl create namespace "$NS"
add_claim() {
  k apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $1}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
}

kubectl create namespace "$TARGET"
add_echo billing
add_claim records
add_claim scratch
add_deployment prototype 1 'volumes: [{name: records, persistentVolumeClaim: {claimName: records}}, {name: scratch, persistentVolumeClaim: {claimName: scratch}}], containers: [{name: app, image: nginx, volumeMounts: [{name: records, mountPath: /data}, {name: scratch, mountPath: /scratch}]}]'
await_deployments
k exec deployment/prototype -- sh -c "echo entry-$SEED > /data/records"
kubectl label pv "$(k get pvc records -o jsonpath='{.spec.volumeName}')" content=records
NS=$TARGET
add_deployment records 1 'volumes: [{name: records, persistentVolumeClaim: {claimName: records}}], containers: [{name: app, image: nginx, volumeMounts: [{name: records, mountPath: /data}]}]'
