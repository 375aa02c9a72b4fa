kubectl -n {{NS}} describe networkpolicies
kubectl -n {{NS}} get deployment orders -o yaml | yq '.spec.template.metadata.labels += {"exposure": "internal", "stock-client": "true", "zone": "{{ZONE}}"}' | kubectl replace -f -
