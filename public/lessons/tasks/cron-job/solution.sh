kubectl create cronjob {{NAME}} --image=busybox --schedule='30 {{HOUR}} * * *' -- echo done
kubectl patch cronjob {{NAME}} -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
kubectl create job trial --from=cronjob/{{NAME}}
