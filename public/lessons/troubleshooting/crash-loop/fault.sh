{{#FAULT=variable}}kubectl set env "deployment/$APP" QUEUE- QUEUE_NAME=orders{{/FAULT}}
{{#FAULT=command}}kubectl patch deployment "$APP" -p '{"spec":{"template":{"spec":{"containers":[{"name":"busybox","command":["sh","/opt/start"]}]}}}}'{{/FAULT}}
sleep 30
