k() { kubectl -n "$NS" "$@"; }
field() { k get "$1" -o jsonpath="{$2}"; }
holds() { [ "$(k get "$1" -o json | jq "$2")" = true ]; }
rolled() { [ "$(k get deployment "$1" -o json | jq '.spec.replicas as $n | .metadata.generation == .status.observedGeneration and ([.status | .replicas, .updatedReplicas, .availableReplicas] == [$n, $n, $n])')" = true ]; }
untouched() { k get deployment "$1" -o jsonpath='{.metadata.generation} {.status.availableReplicas}' | grep -q '^1 [1-9]'; }
inside() { k exec "deploy/$1" -- "${@:2}"; }

rolled notes && inside billing curl -fsm 2 notes
check 'The pod is admitted and the Service answers' '파드가 허용되고 서비스가 응답합니다' 3
[ "$(inside notes sh -c 'id -u; id -g' | xargs)" = "$RUNAS 3000" ]
check 'It runs with the required user and group' '지정된 사용자와 그룹으로 실행됩니다' 2
inside notes touch /trial 2>&1 | grep -q 'Read-only file system'
check 'It runs with a read-only root file system' '읽기 전용 루트 파일 시스템으로 실행됩니다' 2
holds "namespace/$NS" '.metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"' && field deployment/notes '..image' | grep -q nginx-unprivileged:1.29
check 'The namespace and the image are unchanged' '네임스페이스와 이미지가 그대로입니다' 0
untouched billing
check 'The Deployment billing is unchanged and available' 'billing 디플로이먼트가 그대로이고 사용 가능합니다' 0
