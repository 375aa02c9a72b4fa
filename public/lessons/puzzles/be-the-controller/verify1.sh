pods=$(kubectl get pods -l app=shop -o json | jq -r '.items[] | select(.metadata.deletionTimestamp | not)
  | "\(.spec.nodeName) \(any(.status.conditions[]?; .type == "Ready" and .status == "True"))"')
[ -z "$pods" ]
mistake 'No pod is left to copy. A real controller keeps a template for this.' '복제할 파드가 남지 않았습니다. 그래서 진짜 컨트롤러는 템플릿을 가지고 있습니다.'
[ "$(grep -c . <<<"$pods")" = 3 ]
check 'There are exactly three shop pods' 'shop 파드를 정확히 세 개로 맞추기'
[ "$(grep -c true <<<"$pods")" = 3 ] && [ "$(kubectl get pods -l app=shop -o name | wc -l)" = 3 ]
eventually 'All three are ready' '세 개 모두 준비 완료'
