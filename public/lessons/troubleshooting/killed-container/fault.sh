kubectl create deployment "$APP" --image=polinux/stress --replicas=0 -- stress --vm 1 --vm-bytes "${SIZE}M" --vm-hang 0
kubectl set resources deployment "$APP" --limits=memory=100Mi
kubectl scale deployment "$APP" --replicas=1
sleep 40
