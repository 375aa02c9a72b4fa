resources='.spec.template.spec.containers[0].resources'

holds deployment/resizer "$resources.requests.cpu == \"$CPU\""
check "The CPU request is $CPU" "CPU 요청량이 ${CPU}입니다" 1
holds deployment/resizer "$resources.requests.memory == \"128Mi\""
check 'The memory request is 128Mi' '메모리 요청량이 128Mi입니다' 1
holds deployment/resizer "$resources.limits.memory == \"$LIMIT\""
check "The memory limit is $LIMIT" "메모리 상한이 ${LIMIT}입니다" 1
holds deployment/resizer "$resources | length > 0" && rolled_out resizer 1
check 'The change is rolled out' '변경 사항이 롤아웃되었습니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
report_extras deployment/resizer
