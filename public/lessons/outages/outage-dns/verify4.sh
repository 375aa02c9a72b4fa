rule=$(kubectl get deployment shop -o jsonpath='{..topologySpreadConstraints[?(@.whenUnsatisfiable=="DoNotSchedule")]}{..podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution}')
[ -z "$rule" ] && did 'delete pods|ok \S+ kubectl .*rollout restart'
mistake 'New pods may land on different nodes today, but no rule keeps them apart next time.' '새 파드가 오늘은 서로 다른 노드에 놓일 수 있지만, 다음에도 그렇게 할 규칙이 없습니다.'
[[ $rule = *kube-dns* ]]
mistake 'This rule counts the DNS pods. Its selector must match the pods of the shop.' '이 규칙은 DNS 파드를 셉니다. 셀렉터가 shop 파드와 일치해야 합니다.'
[[ $rule =~ '"maxSkew":'([2-9]|1[0-9]) ]]
mistake 'This maxSkew allows two pods on one node and none on the other.' '이 maxSkew 값은 한 노드에 파드 두 개가 몰리는 것을 허용합니다.'
[[ $rule = *'"shop"'*kubernetes.io/hostname* ]]
check 'A strict rule keeps the shop pods apart' '엄격한 규칙으로 shop 파드를 떼어 놓기'
pods=$(kubectl get pods -l app=shop -o jsonpath='{range .items[*]}{.spec.nodeName} {..ready}{"\n"}{end}')
! grep -qv ' true' <<<"$pods" && [ "$(sort -u <<<"$pods" | wc -l)" -ge 2 ] && [ -z "$(sort <<<"$pods" | uniq -d)" ]
eventually 'Every pod is ready, each on its own node' '모든 파드가 서로 다른 노드에서 준비 완료'
if grep -q topologyKey ~/shop.yaml; then fact saved $pods; else fact unsaved; fi
