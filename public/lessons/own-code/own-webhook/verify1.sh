NS=policy
address=$(available webhook && field service/webhook .spec.clusterIP)
verdict() {
  [ -n "$address" ] || return
  echo '{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1", "operation": "CREATE", "namespace": "default",
    "object": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "'$1'"}]}}}}' |
    ssh worker-1 curl -skm 1 -H Content-Type:application/json -d @- "https://$address" | jq '.response | select(.uid == "1") | .allowed // false'
}
[ "$(verdict nginx:1.27) $(verdict node:24-alpine)" = 'true true' ]
check 'Your webhook allows `nginx:1.27` and `node:24-alpine`' '웹훅이 `nginx:1.27`과 `node:24-alpine`을 허용합니다'
[ "$(verdict nginx:latest)" = false ]
check 'It refuses `nginx:latest`' '`nginx:latest`를 거부합니다'
[ "$(verdict nginx)" = false ]
check 'It refuses `nginx`' '`nginx`를 거부합니다'
