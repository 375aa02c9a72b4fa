kubectl -n {{NS}} get pod booking-0 -o jsonpath='{.metadata.labels.controller-revision-hash}' > /opt/answers/booking-revision.txt
kubectl -n {{NS}} patch statefulset booking -p "spec: {replicas: $(({{COUNT}} - 1)), updateStrategy: {rollingUpdate: {partition: {{COUNT}} }}}"
kubectl -n {{NS}} wait pod booking-$(({{COUNT}} - 1)) --for=delete
kubectl -n {{NS}} get statefulset booking -o json | jq '.spec |= (.replicas += 1 | .updateStrategy.rollingUpdate.partition = .replicas - 1 | .template.spec.containers[0] |= (.image = "example/shop:1" | del(.env))) | del(.metadata.resourceVersion)' | kubectl replace -f -
