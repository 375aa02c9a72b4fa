kubectl -n {{NS}} create cronjob heartbeat --image=busybox:1.36 --schedule='30 {{HOUR}} * * *' -- echo alive
kubectl -n {{NS}} create job heartbeat-now --from=cronjob/heartbeat
kubectl -n {{NS}} patch cronjob heartbeat -p '{"spec":{"jobTemplate":{"spec":{"parallelism":0}}}}'
