accepts() { kubectl patch backup nightly --type=merge -p "{\"spec\":{\"keep\":$1}}" --dry-run=server; }
[ "$(kubectl get crd backups.ops.example.com -o jsonpath='{.spec.scope}')" = Namespaced ]
check 'The definition exists' '정의가 있습니다'
[ "$(kubectl get backup nightly -o jsonpath='{.spec.keep}')" = 5 ]
check 'nightly keeps 5' 'nightly의 keep이 5입니다'
accepts "$MAX" && ! accepts $((MAX + 1)) && ! accepts 1.5 && ! accepts '"many"'
check 'The API server enforces the type and the maximum' 'API 서버가 타입과 최댓값을 검사합니다'
