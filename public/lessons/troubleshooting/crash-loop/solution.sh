kubectl logs deployment/{{APP}}
{{#FAULT=variable}}kubectl set env deployment/{{APP}} QUEUE=orders{{/FAULT}}{{#FAULT=command}}kubectl patch deployment {{APP}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"busybox","command":["sh","/app/start"]}]}}}}'{{/FAULT}}
