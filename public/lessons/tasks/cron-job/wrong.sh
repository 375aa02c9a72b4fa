kubectl create cronjob {{NAME}} --image=busybox --schedule='30 {{HOUR}} * * *' -- echo done
kubectl create job trial --from=cronjob/{{NAME}}
