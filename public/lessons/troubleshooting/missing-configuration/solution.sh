kubectl -n apps describe pods | tail -n 3
{{#FAULT=key}}kubectl -n apps patch secret database --type=json -p '[{"op":"copy","from":"/data/passwd","path":"/data/password"}]'{{/FAULT}}{{#FAULT=namespace}}kubectl get secret database -o yaml | sed 's/namespace: default/namespace: apps/' | kubectl create -f -{{/FAULT}}
