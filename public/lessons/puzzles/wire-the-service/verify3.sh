did 'delete pods'
mistake 'Every pod is still needed. Change only labels.' '파드는 모두 필요합니다. 레이블만 바꾸세요.'
! kept service/shop .spec.selector
mistake 'Leave the Service as it is, and change the labels of the pods.' '서비스는 그대로 두고 파드의 레이블을 바꾸세요.'
selected=$(kubectl get pods -l app=shop -o jsonpath='{.items[*].metadata.name}')
[ "$FAILED" -gt 0 ]
mistake 'For a moment, the Service had no working pod. Connect the new one before you disconnect the old one.' '잠시 서비스에 응답할 파드가 없었습니다. 새 파드를 먼저 연결한 뒤에 이전 파드를 빼세요.'
[ "$selected" = new ]
check 'The Service selects only `new`' '서비스가 `new`만 선택'
[ "$RECENTLY_FAILED" = 0 ] && [ "$RECENTLY_SUCCEEDED" -gt 0 ]
eventually 'Every request is answered' '모든 요청에 정상 응답'
