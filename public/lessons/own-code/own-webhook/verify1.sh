NS=policy
address=$(available webhook && field service/webhook .spec.clusterIP)
# The answer for a pod with one container for each image.
verdict() {
  local image containers= count=0
  for image in "$@"; do containers+="${containers:+,}{\"name\": \"web$((++count))\", \"image\": \"$image\"}"; done
  echo '{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "1", "operation": "CREATE", "namespace": "default",
    "object": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": ['"$containers"']}}}}' |
    ssh worker-1 curl -skm 1 -H Content-Type:application/json -d @- "https://$address" | jq '.response | select(.uid == "1") | .allowed // false'
}
# Reports the first pod that gets another answer than $1.
expect_allowed() {
  local images found
  [ -n "$address" ] || return
  for images in "${@:2}"; do
    found=$(verdict $images)
    test_case "image: ${images/ /, image: }" "allowed: $1" "allowed: ${found:-<none>}"
    [ "$found" = "$1" ] || return
  done
}
expect_allowed true nginx:1.27 'node:24-alpine example/shop:1'
check 'Your webhook allows images with a version' '웹훅이 버전이 있는 이미지를 허용합니다'
expect_allowed false nginx:latest example/shop:latest
check 'It refuses the tag latest' 'latest 태그를 거부합니다'
expect_allowed false nginx redis 'nginx:1.27 example/shop'
check 'It refuses images without a tag' '태그가 없는 이미지를 거부합니다'
