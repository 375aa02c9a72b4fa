kubectl get events --field-selector=reason=FailedScheduling
{{#FAULT=cpu}}kubectl set resources deployment {{APP}} --requests=cpu=200m{{/FAULT}}{{#FAULT=selector}}kubectl patch deployment {{APP}} -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"linux"}}}}}'{{/FAULT}}{{#FAULT=cordon}}kubectl uncordon worker-1 worker-2{{/FAULT}}
