kubectl -n {{NS}} create cronjob heartbeat --image=busybox:1.36 --schedule='{{HOUR}} * 30 * *' -- echo alive
kubectl -n {{NS}} create job heartbeat-now --from=cronjob/heartbeat
