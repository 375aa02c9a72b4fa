get() { kubectl exec client -- wget -qO- -T 2 --header "Host: $HOST" "ingress-nginx-controller.ingress-nginx$1"; }
[ "$(get /api/orders)" = api ]
check '/api/orders goes to api' '/api/orders가 api로 전달됩니다'
[ "$(get /about)" = site ]
check '/about goes to site' '/about이 site로 전달됩니다'
