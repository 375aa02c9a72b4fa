{{#FAULT=name}}kubectl set image "deployment/$APP" nginx=ngnix:1.28{{/FAULT}}
{{#FAULT=tag}}kubectl set image "deployment/$APP" nginx=nginx:128{{/FAULT}}
{{#FAULT=policy}}kubectl patch deployment "$APP" -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.28","imagePullPolicy":"Never"}]}}}}'{{/FAULT}}
sleep 20
