k() { kubectl -n "$NS" "$@"; }
field() { k get "$1" -o jsonpath="{$2}"; }
holds() { [ "$(k get "$1" -o json | jq "$2")" = true ]; }
rolled() { [ "$(k get deployment "$1" -o json | jq '.spec.replicas as $n | .metadata.generation == .status.observedGeneration and ([.status | .replicas, .updatedReplicas, .availableReplicas] == [$n, $n, $n])')" = true ]; }
untouched() { k get deployment "$1" -o jsonpath='{.metadata.generation} {.status.availableReplicas}' | grep -q '^1 [1-9]'; }
# Prints the memory request and limit that admission gives to a container with these resources.
admitted() {
  k create --dry-run=server -o jsonpath='{..requests.memory}/{..limits.memory}' -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: trial}
spec: {containers: [{name: app, image: nginx, resources: {$1}}]}
EOF
}

k get limitrange memory && [ "$(admitted)" = 64Mi/128Mi ] && admitted "limits: {memory: ${MAX}Mi}" && ! admitted "limits: {memory: $((MAX + 1))Mi}"
check 'New pods get the defaults, and are rejected above the maximum' '새 파드에 기본값이 적용되고 최댓값을 넘으면 거부됩니다' 2
rolled quiz && holds deployment/quiz '.spec.template.spec.containers[0].resources == {}' && [ "$(k get pods -l app=quiz -o jsonpath='{range .items[*].spec.containers[0].resources}{.requests.memory}/{.limits.memory}{"\n"}{end}' | sort -u)" = 64Mi/128Mi ]
check 'The pods of quiz have the defaults' 'quiz의 파드에 기본값이 적용되었습니다' 2
rolled grader && [ "$(field deployment/grader '.spec.template.spec.containers[0].resources.limits.memory')" = "${MAX}Mi" ]
check 'The oversized Deployment runs at the maximum' '초과했던 디플로이먼트가 최댓값으로 실행됩니다' 2
untouched billing
check 'The Deployment billing is unchanged and available' 'billing 디플로이먼트가 그대로이고 사용 가능합니다' 0
