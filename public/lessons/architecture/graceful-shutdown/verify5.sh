read -r result seconds deleted signal < ~/.payment
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ "$result" = FAILED ]
mistake 'The payment was cut off. The shop must shut down gracefully, with a grace period longer than the payment. --force and --now shorten that period.' '결제가 끊겼습니다. 쇼핑몰이 요청을 마친 뒤 종료해야 하고, 유예 기간이 결제 시간보다 길어야 합니다. --force와 --now는 유예 기간을 줄입니다.'
[ "$result" = completed ] && [ "$seconds" -lt 45 ]
mistake 'The payment must take 45 seconds. Leave RESPONSE_TIME_MS as it was.' '결제는 45초가 걸려야 합니다. RESPONSE_TIME_MS는 그대로 두세요.'
[ "$result" = completed ] && [ "$signal" = missed ]
mistake 'The payment completed, but the shop never got SIGTERM. It could only be stopped by SIGKILL.' '결제는 완료됐지만 쇼핑몰이 SIGTERM을 받지 못했습니다. SIGKILL로만 종료될 수 있습니다.'
[ -n "$deleted" ] || { [ "$result" = started ] && [ -n "$pod" ]; }
check 'The pod is deleted during a payment' '결제 도중에 파드 삭제'
[ "$result" = completed ] && [ -n "$deleted" ] && [ "$pod" = gone ]
eventually 'The payment completes, and the shop exits' '결제가 완료되고 쇼핑몰 종료'
fact payment "$seconds" "$(grep -v '^ *#' ~/shop.yaml | grep -o 'terminationGracePeriodSeconds.*' | grep -oE '[0-9]+')"
