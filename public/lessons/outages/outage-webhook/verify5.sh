webhooks=$(kubectl get validatingwebhookconfiguration/policy mutatingwebhookconfiguration/injector --ignore-not-found -o name)
[ "$(wc -w <<<"$webhooks")" != 2 ]
mistake 'Deleting the configuration works in an emergency, but now no pod passes through that webhook.' '설정을 삭제하는 것은 응급조치로는 통하지만, 이제 어떤 파드도 그 웹훅을 거치지 않습니다.'
# Both must match the creation of a pod without labels in default, and fail closed.
{ kubectl get namespace default -o json && kubectl get $webhooks -o json; } | jq -es '
  def meets($labels): $labels[.key] as $value | any(.values[]?; . == $value) as $isListed
    | {In: $isListed, NotIn: ($isListed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator];
  def selects($labels): all(.matchLabels // {} | to_entries[]; $labels[.key] == .value) and all(.matchExpressions[]?; meets($labels));
  .[0].metadata.labels as $labels | all(.[1].items[]; any(.webhooks[]?;
    .failurePolicy == "Fail" and (.namespaceSelector | selects($labels)) and (.objectSelector | selects({}))
    and any(.rules[]?; any(.operations[]; . == "CREATE" or . == "*") and any(.resources[]; . == "pods" or . == "*"))))' > /dev/null
check 'The webhooks still guard default' '웹훅이 여전히 default 검사'
[ "$(kubectl get deployment injector -n mesh -o jsonpath='{.status.readyReplicas}')" -ge 1 ] && [ "$RECENTLY_FAILED" = 0 ]
check 'cart answers, and every webhook is running' 'cart 응답과 모든 웹훅 실행'
