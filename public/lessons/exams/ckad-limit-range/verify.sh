# Prints the memory request and limit that admission gives to a container with these resources.
admitted() {
  k create --dry-run=server -o jsonpath='{..requests.memory}/{..limits.memory}' -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: trial}
spec: {containers: [{name: app, image: nginx, resources: {$1}}]}
EOF
}

k get limitrange memory && admitted | grep -qxE '(64Mi|67108864)/(128Mi|134217728)'
check 'New pods get the defaults' '새 파드에 기본값이 적용됩니다' 1
admitted "limits: {memory: ${MAX}Mi}" && ! admitted "limits: {memory: $((MAX + 1))Mi}"
check 'Pods above the maximum are rejected' '최댓값을 넘는 파드가 거부됩니다' 1
rolled_out quiz && holds deployment/quiz '.spec.template.spec.containers[0].resources == {}' && holds pods '[.items[] | select(.metadata.labels.app == "quiz").spec.containers[0].resources | [.requests.memory, .limits.memory]] | unique == [["64Mi", "128Mi"]]'
check 'The pods of quiz have the defaults' 'quiz의 파드에 기본값이 적용되었습니다' 2
rolled_out grader && holds deployment/grader ".spec.template.spec.containers[0].resources.limits.memory == \"${MAX}Mi\""
check 'The oversized Deployment runs at the maximum' '초과했던 디플로이먼트가 최댓값으로 실행됩니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
