pod=$(kubectl get pod search -o jsonpath='{.metadata.uid}') && kubectl get events --field-selector "involvedObject.uid=$pod" | grep -q 'Liveness probe failed'
mistake 'The liveness probe of search fails, so its container will be restarted. Check both probes.' 'search의 활성 프로브가 실패하므로 컨테이너가 재시작됩니다. 두 프로브를 확인하세요.'
since=$(kubectl get pod search -o jsonpath='{range .status.conditions[?(@.type=="Ready")]}{.status} {.lastTransitionTime}{end}')
check 'The pod search exists' 'search 파드 만들기'
[[ $since = True* ]] && [ $(($(date +%s) - $(date -d "${since#* }" +%s))) -ge 7 ]
eventually 'It finishes starting' '시작 완료'
if [[ $since = True* ]]; then
  read -r started periods <<<"$(kubectl get pod search -o jsonpath='{..running.startedAt} {..startupProbe.periodSeconds} {..livenessProbe.periodSeconds}')"
  fact started $(($(date -d "${since#* }" +%s) - $(date -d "$started" +%s))) $periods
fi
