kubectl -n {{NS}} describe service catalog
kubectl -n {{NS}} get pods --show-labels
kubectl -n {{NS}} set selector service catalog app=billing
