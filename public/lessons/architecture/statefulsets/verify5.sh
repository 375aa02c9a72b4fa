read -r replicas ready <<<"$(kubectl get statefulset carts -o jsonpath='{.spec.replicas} {.status.readyReplicas}')"
if [ "$ready" = 3 ]; then
  cart=$(kubectl exec carts-1 -- redis-cli exists cart:42)
  fake=$(kubectl exec carts-2 -- redis-cli exists cart:test)
fi
[ "$fake" = 1 ]
mistake 'carts-2 is a new pod, but it mounted its old claim, so the fake cart is back.' 'carts-2는 새 파드이지만 예전 클레임을 마운트해서 가짜 장바구니가 돌아왔습니다.'
[ "$cart" = 0 ]
mistake 'Cart 42 is lost. It was on the claim of carts-1, which had to stay.' '42번 장바구니가 사라졌습니다. 그 데이터가 있던 carts-1의 클레임은 남겨 두어야 했습니다.'
[ "$replicas" = 3 ]
check 'The StatefulSet asks for three servers' '스테이트풀셋이 서버 세 대 요청'
[ "$cart $fake" = '1 0' ]
eventually 'carts-1 has cart 42, and carts-2 is empty' 'carts-1의 42번 장바구니는 남기고 carts-2 비우기'
