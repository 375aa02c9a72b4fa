kubectl -n {{NS}} logs -l app=dispatch --all-containers --tail=-1 | grep {{CODE}} > /opt/answers/errors.log
kubectl -n {{NS}} logs deployment/labeler | tee /opt/answers/crash.log
kubectl -n {{NS}} get deployment labeler -o yaml | yq '.spec.template.spec.containers[0].env = [{"name": "QUEUE_URL", "valueFrom": {"configMapKeyRef": {"name": "queues", "key": "labels"}}}]' | kubectl replace -f -
