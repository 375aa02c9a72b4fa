kubectl get networkpolicy shop-egress
check 'Apply the policy shop-egress' 'shop-egress 정책을 적용합니다'
ran_failed 'exec.*shop.*orders'
check 'Call orders from the shop' 'shop에서 orders를 호출합니다'
