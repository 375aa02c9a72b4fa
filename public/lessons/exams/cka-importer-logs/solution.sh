kubectl -n {{NS}} get pods -l app=importer -o jsonpath='{..containerStatuses[?(@.name=="loader")].lastState.terminated.exitCode}' > /opt/answers/exit-code.txt
kubectl -n {{NS}} logs deployment/importer -c loader | grep ERROR | tee /opt/answers/errors.log
kubectl -n {{NS}} get configmap importer -o yaml | yq '.data.BATCH_SIZE = "{{LIMIT}}"' | kubectl replace -f -
kubectl -n {{NS}} get deployment importer -o yaml | yq '.spec.template.spec.volumes[0].secret.items = [{"key": "api-token", "path": "token"}]' | kubectl replace -f -
