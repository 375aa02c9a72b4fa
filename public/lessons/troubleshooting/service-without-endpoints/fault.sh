{{#FAULT=selector}}
kubectl patch service "$APP" -p '{"spec":{"selector":{"app":"{{APP}}-v2"}}}'
{{/FAULT}}
{{#FAULT=port}}
kubectl patch service "$APP" -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
{{/FAULT}}
sleep 2
