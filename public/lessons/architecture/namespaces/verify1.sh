kubectl get deployment shop -n default
mistake 'Without `-n dev`, the shop went into the namespace `default`. Remove it with `kubectl delete deployment shop`.' '`-n dev`가 없어 쇼핑몰이 `default` 네임스페이스에 만들어졌습니다. `kubectl delete deployment shop`으로 지우세요.'
read -r replicas ready <<<"$(kubectl get deployment shop -n dev -o jsonpath='{.spec.replicas} {.status.readyReplicas}')"
[ "${replicas:-0}" -ge 2 ]
check 'You create the shop in dev, with two replicas' 'dev에 레플리카 두 개로 쇼핑몰 만들기'
[ "${ready:-0}" -ge 2 ]
eventually 'You see where it goes' '어디에 놓이는지 확인'
nodes() { kubectl get pods -n "$1" -l app=shop -o jsonpath='{range .items[*]}{.spec.nodeName}{"\n"}{end}' | sort -u; }
fact shared "$(comm -12 <(nodes dev) <(nodes production))"
