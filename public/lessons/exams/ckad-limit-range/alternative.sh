kubectl -n {{NS}} scale deployment quiz --replicas=0
kubectl -n {{NS}} get deployment grader -o json | jq '.spec.template.spec.containers[0].resources = {limits: {memory: "{{MAX}}Mi"}}' > grader.json
kubectl replace --force -f grader.json
kubectl -n {{NS}} create -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: memory}
spec:
  limits:
    - {type: Container, defaultRequest: {memory: 65536Ki}, default: {memory: 131072Ki}, max: {memory: $(({{MAX}} * 1024))Ki}}
EOF
sleep 5
kubectl -n {{NS}} scale deployment quiz --replicas=2
