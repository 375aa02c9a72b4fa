paths=$(kubectl get ingress shop -o jsonpath='{range ..paths[*]}{.path} {.backend.service.name}{"\n"}{end}')
grep -qx '/cart cart' <<<"$paths"
check 'Add the path /cart' '/cart 경로 추가'
did '(create|update) ingresses' 'request shop\.example:80 \d+ /cart\S*'
check 'Request /cart/items' '/cart/items 요청'
did 'request blog\.example:80 \d+'
check 'Request the other name' '다른 이름으로 요청'
if grep -qx '/ shop' <<<"$paths" && did 'request blog\.example:80 404'; then fact rules given; else fact rules edited; fi
