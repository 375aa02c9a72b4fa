reached=$(kubectl exec deploy/shop -- sh -c 'curl -sm 0.3 orders >/dev/null && echo orders && curl -sm 0.3 blog.blog >/dev/null && echo blog')
[[ $reached = *blog* ]]
mistake 'Names work again, but now the shop can reach the blog too. Allow DNS, not everything.' '이름 조회는 되지만 이제 shop이 블로그에도 접속할 수 있습니다. 전부가 아니라 DNS만 허용하세요.'
[ "$reached" = orders ] && ! allows_only egress default/app=shop default/app=orders kube-system/k8s-app=kube-dns '* 53,53/UDP' && excess=yes
mistake 'Names work again, but the shop may now connect to more than `orders` and DNS. Allow only those two.' '이름 조회는 되지만 이제 shop이 `orders`와 DNS 말고 다른 곳에도 접속할 수 있습니다. 이 둘만 허용하세요.'
[ -n "$reached" ] || test_case 'shop: curl orders' '200 OK' timeout
[[ $reached != *blog* ]] || test_case 'shop: curl blog.blog' timeout '200 OK'
# allows_only decides. These show an example of the excess.
[ -n "$excess" ] && for peer in 'public 443' 'public 80' 'kube-system/k8s-app=kube-proxy 10249'; do
  allows egress default/app=shop "$peer" && test_case "shop → $peer" denied allowed && break
done
[ "$reached" = orders ]
check 'The shop reaches orders by name, and not the blog' 'shop이 이름으로 orders에 접속하게 하고 블로그는 차단'
if [ "$reached" = orders ] && ! kubectl diff -f ~/egress.yaml &> /dev/null; then fact file stale; fi
