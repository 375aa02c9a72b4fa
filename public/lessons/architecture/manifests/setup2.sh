set -e
kubectl run draft --image=nginx --labels=app=site,env=dev
