ctr -n k8s.io images ls -q | grep -q shop:hotfix; found=$?
[ $found != 0 ] && did 'ok \S+ systemctl restart|delete pods'
mistake 'Starting again changes nothing: the kubelet still looks in a place where the image is not.' '다시 시작해도 달라지지 않습니다. kubelet은 여전히 이미지가 없는 곳에서 찾고 있습니다.'
# The set-up made the fix by tagging example/shop:1. Another image under that name is not the fix.
expected=$(crictl images -q example/shop:1)
if [ $found = 0 ] && [ -n "$expected" ]; then test_case 'crictl images -q shop:hotfix' "$expected" "$(crictl images -q shop:hotfix)"; fi
[ $found = 0 ]
check 'The kubelet can find the image' 'kubelet이 이미지를 찾을 수 있게 하기'
[ "$(kubectl get pod hotfix -o jsonpath='{.spec.containers[0].image} {.status.phase}')" = 'shop:hotfix Running' ]
eventually 'The pod runs' '파드 실행'
