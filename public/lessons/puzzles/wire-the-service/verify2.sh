did 'delete pods'
mistake 'Every pod is still needed. Change only labels.' '파드는 모두 필요합니다. 레이블만 바꾸세요.'
! kept service/shop .spec.selector
mistake 'Leave the Service as it is, and change the labels of the pods.' '서비스는 그대로 두고 파드의 레이블을 바꾸세요.'
selected=$(kubectl get pods -l app=shop -o jsonpath='{.items[*].metadata.name}')
[ "$(wc -w <<<"${selected/$IMPOSTOR/}")" -lt 2 ]
mistake 'A real shop has lost its label. Restore it with “Label for Service shop”, under ⋯.' '진짜 쇼핑몰의 레이블이 떨어졌습니다. 그 파드의 ⋯ 메뉴에서 레이블을 다시 붙이세요.'
[[ $selected != *$IMPOSTOR* ]]
check 'The Service selects only the real shops' '서비스가 진짜 쇼핑몰만 선택'
[ "$RECENTLY_FAILED" = 0 ] && [ "$RECENTLY_SUCCEEDED" -gt 0 ]
eventually 'Every request is answered' '모든 요청에 정상 응답'
