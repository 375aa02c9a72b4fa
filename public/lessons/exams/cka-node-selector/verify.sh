holds pod/cache '.status.phase == "Running" and .spec.containers[0].image == "nginx:1.27"'
check 'cache runs nginx:1.27' 'cache가 nginx:1.27을 실행합니다' 1
[ "$(field pod/cache .spec.nodeSelector.disk)" = "$DISK" ]
check "Its node selector requires disk=$DISK" "노드 셀렉터가 disk=$DISK 레이블을 요구합니다" 2
unchanged nodes
check 'The nodes are unchanged' '노드가 그대로입니다' 0
report_extras pod/cache
