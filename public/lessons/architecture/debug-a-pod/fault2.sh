set -e
kubectl run db --image=postgres:17
until kubectl get pod db | grep -q 'CrashLoopBackOff *[2-9]'; do sleep 2; done
