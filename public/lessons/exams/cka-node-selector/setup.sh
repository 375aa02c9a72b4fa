set -e
kubectl create namespace "$NS"
kubectl label node worker-1 disk=hdd
kubectl label node worker-2 "disk=$DISK"
