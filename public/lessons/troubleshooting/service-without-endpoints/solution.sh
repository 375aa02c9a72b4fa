kubectl describe service {{APP}}
{{#FAULT=selector}}
kubectl patch service {{APP}} -p '{"spec":{"selector":{"app":"{{APP}}"}}}'
{{/FAULT}}
{{#FAULT=port}}
kubectl patch service {{APP}} -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
{{/FAULT}}
