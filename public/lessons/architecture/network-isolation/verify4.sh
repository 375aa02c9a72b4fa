kubectl get networkpolicy shop-egress
check 'Apply the policy shop-egress' 'shop-egress 정책 적용'
did 'request orders(\.default(\.svc(\.cluster\.local)?)?)?:80 failed \S+ from default/shop\S+'
check 'Call orders from the shop' 'shop에서 orders 호출'
