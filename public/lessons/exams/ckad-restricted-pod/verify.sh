rolled_out notes
check 'The pod is admitted' '파드가 허용됩니다' 1
inside billing curl -fsm 2 notes
check 'The Service answers' '서비스가 응답합니다' 2
[ "$(inside notes sh -c 'id -u; id -g' | xargs)" = "$RUNAS 3000" ]
check 'It runs with the required user and group' '지정된 사용자와 그룹으로 실행됩니다' 2
inside notes touch /trial 2>&1 | grep -q 'Read-only file system'
check 'It runs with a read-only root file system' '읽기 전용 루트 파일 시스템으로 실행됩니다' 2
holds "namespace/$NS" '.metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"' && unchanged "namespace/$NS"
check 'The namespace keeps its labels' '네임스페이스의 레이블이 그대로입니다' 0
field deployment/notes '.spec.template.spec.containers[0].image' | grep -q 'nginx-unprivileged:1.29$'
check 'notes keeps its image' 'notes의 이미지가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
holds deployment/notes '.spec.template.spec | .securityContext as $pod | any(.containers[], (.initContainers[]? | select(.restartPolicy)); $pod + .securityContext | [.runAsUser, .runAsGroup, .readOnlyRootFilesystem] != ['"$RUNAS"', 3000, true])'
extra_setting Deployment/notes 'has a container with other IDs or a writable root file system' 'ID가 다르거나 루트 파일 시스템에 쓸 수 있는 컨테이너가 있습니다'
