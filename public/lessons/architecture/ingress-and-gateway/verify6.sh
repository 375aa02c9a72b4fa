# The weights of shop and shop-v2 in the rule for /, and that of shop-v3 in any rule.
read -r old new broken <<<"$(kubectl get httproutes -o json | jq -r '
  def weight($name): [.[].backendRefs[]? | select(.name == $name) | .weight // 1] | add // 0;
  [.items[].spec.rules[]] as $all | ($all | map(select(any((.matches // [{}])[]; (.path.value // "/") == "/")))) as $root
  | "\($root | weight("shop")) \($root | weight("shop-v2")) \($all | weight("shop-v3"))"')"
((new > 0 && broken == 0 && old != 3 * new))
mistake 'Weights are proportions, not percentages. For a quarter, shop needs three times the weight of shop-v2.' '가중치는 백분율이 아니라 비율입니다. 4분의 1이 되려면 shop의 가중치가 shop-v2의 세 배여야 합니다.'
((new > 0 && broken == 0 && old == 3 * new))
check 'shop-v2 gets a quarter, and version 3 nothing' 'shop-v2에 4분의 1을 보내고 버전 3은 제외'
if ((new > 0)); then
  test_case 'curl shop.example/cart/42/total' 'your cart: two mugs' "$(curl -s -m 1 shop.example/cart/42/total | head -1)"
fi
((new > 0)) && curl -s -m 1 shop.example/cart/items | grep -q 'your cart'
check 'Requests under /cart reach the cart' '/cart 아래의 요청을 cart로 전달'
[ "$RECENTLY_FAILED" = 0 ] && curl -s -m 1 shop.example | grep -q '^shop'
eventually 'Requests stop failing' '요청 실패 해소'
((new > 0))
check 'route.yaml does all of this' 'route.yaml로 위 조건 모두 충족'
if grep -q '^[^#]*shop-v2' ~/route.yaml && grep -q '^[^#]*/cart' ~/route.yaml; then fact saved "$old" "$new"; else fact unsaved; fi
