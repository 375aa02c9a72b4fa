with_severity() { k patch maintenancewindow storage --type=merge -p "{\"spec\":{\"severity\":$1}}" --dry-run=server -o jsonpath='{.spec.severity}'; }
rejects() { for value in "$@"; do ! with_severity "$value" || return 1; done; }
can() { k auth can-i "$1" maintenancewindows.ops.example.com --as=auditor; }
with_severity '"high"' && with_severity '"low"' && rejects '"medium"' '"highest"' '"slow"' '"LOW"' '""' 1 $(kubectl get crd maintenancewindows.ops.example.com -o json | jq '.. | .severity?.enum[]? | strings | select(. != "low" and . != "high")')
check 'Only low and high are valid severities' 'severity에 low와 high만 유효합니다' 2
[ "$(with_severity null)" = low ]
check 'The default severity is low' 'severity의 기본값이 low입니다' 1
[ "$(k get maintenancewindow kernel -o jsonpath='{.spec.severity}')" = high ]
check 'kernel has the severity high' 'kernel의 severity가 high입니다' 1
k get "$SHORT" kernel
check 'The short name works' '짧은 이름이 동작합니다' 1
is_ours='.apiGroups == ["ops.example.com"]'
can get && can list && holds clusterrole/view "[.rules[] | select($is_ours).verbs[]] | length > 0 and . - [\"get\", \"list\"] == []" && kept clusterrole/view ".rules[] | select($is_ours | not)"
check 'The role view gains only get and list on them' 'view 롤에 이 오브젝트의 get과 list 권한만 추가되었습니다' 2
[ "$(k get maintenancewindows kernel storage -o jsonpath='{..uid} {.items[*].spec.hours}')" = "$(cat /var/tmp/.windows)" ]
check 'The existing objects are kept' '기존 오브젝트가 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
