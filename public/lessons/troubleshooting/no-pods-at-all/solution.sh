kubectl -n {{NS}} get events --field-selector=reason=FailedCreate
{{#FAULT=quota}}kubectl -n {{NS}} set resources deployment web --requests=cpu=100m{{/FAULT}}{{#FAULT=account}}kubectl -n {{NS}} create serviceaccount web; kubectl -n {{NS}} rollout restart deployment web{{/FAULT}}
