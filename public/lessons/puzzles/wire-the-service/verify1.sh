did 'delete pods'
mistake 'Every pod is still needed. Change only labels.' '파드는 모두 필요합니다. 레이블만 바꾸세요.'
! kept service/shop .spec.selector
mistake 'Leave the Service as it is, and change the labels of the pods.' '서비스는 그대로 두고 파드의 레이블을 바꾸세요.'
selected=$(kubectl get pods -l app=shop -o jsonpath='{.items[*].metadata.name}')
[[ $selected = *cache* ]]
mistake '`cache` is no web server, so the requests that reach it fail. Remove its label.' '`cache` 파드는 웹 서버가 아니라서 그쪽으로 간 요청은 실패합니다. 레이블을 떼세요.'
[[ $selected = *shop-1*shop-2* ]]
check 'The Service selects both shop pods' '서비스가 두 shop 파드를 선택'
[ "$RECENTLY_FAILED" = 0 ] && [ "$RECENTLY_SUCCEEDED" -gt 0 ]
eventually 'Every request is answered' '모든 요청에 정상 응답'
