kubectl -n {{NS}} create cronjob heartbeat --image=busybox:1.36 --schedule='30 0{{HOUR}} * * *' -- sh -c 'echo alive'
kubectl -n {{NS}} create job heartbeat-now --from=cronjob/heartbeat
