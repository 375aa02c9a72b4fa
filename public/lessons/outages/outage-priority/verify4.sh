audit=$(kubectl get pods -l job-name=audit -o jsonpath='{..priority} {..preemptionPolicy} {..requests.cpu}')
read -r priority policy cpu <<<"$audit"
preempts() { [ "${priority:-0}" -gt 1000 ] && [ "$policy" != Never ]; }
[ "$FAILED" -gt 0 ] && ! preempts
mistake 'Requests to the shop have failed during this step.' '이 단계에서 쇼핑몰로 가는 요청이 실패했습니다.'
preempts
mistake 'The audit outranks the shop and may preempt it, so it takes the place of a shop pod.' '감사 잡은 쇼핑몰보다 우선순위가 높고 선점도 할 수 있어서 shop 파드의 자리를 빼앗습니다.'
[ "${priority:-0}" -gt 100 ] && [ "$cpu" = 3 ]
check 'The audit has a pod that ranks above the report' '감사 잡의 파드에 보고서보다 높은 우선순위 지정'
kubectl get events --field-selector reason=FailedScheduling -o name | grep -q audit && [ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 2 ]
eventually 'It waits, and the shop keeps both pods' '감사 잡은 대기, shop 파드는 둘 다 유지'
# The Job in the file may name a class from the file or from the cluster. The file's definition counts first.
if [ -n "$priority" ] && { kubectl create -f ~/audit.yaml --dry-run=client -o json && kubectl get priorityclasses -o json; } | jq -es '
  [.[] | (.items // [.])[]] | (map(select(.kind == "Job"))[0].spec.template.spec.priorityClassName) as $name
  | map(select(.kind == "PriorityClass" and .metadata.name == $name))[0]
  | .value > 100 and (.value <= 1000 or .preemptionPolicy == "Never")'
then fact saved "$priority"; else fact unsaved; fi
