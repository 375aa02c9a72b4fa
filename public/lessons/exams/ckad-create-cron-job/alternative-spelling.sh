kubectl -n {{NS}} create cronjob heartbeat --image=docker.io/library/busybox:1.36 --schedule='30 {{HOUR}} * * 0-6' -- echo alive
kubectl -n {{NS}} create job heartbeat-now --from=cronjob/heartbeat
