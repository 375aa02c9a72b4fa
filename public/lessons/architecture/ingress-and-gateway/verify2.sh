kubectl get ingress shop
check 'Apply the Ingress shop' 'shop 인그레스 적용'
fact ingress "$(kubectl get ingressclasses -o name | wc -l)" "$(kubectl get ingress shop -o jsonpath='{.spec.ingressClassName} {.spec.rules[0].host}')"
