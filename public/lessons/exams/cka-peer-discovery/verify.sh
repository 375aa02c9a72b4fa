addresses=$(k exec console -- nslookup "members.$NS.svc.cluster.local")
resolves() { ip=$(k get pod "$1" -o jsonpath='{.status.podIP}') && [ -n "$ip" ] && echo "$addresses" | grep -wF "$ip"; }

resolves store-0 && resolves store-1
check 'The governing Service resolves to the pods' '관장하는 서비스가 파드 주소로 조회됩니다' 2
resolves store-2
check 'The replica that is not ready is included' '준비되지 않은 레플리카도 포함됩니다' 2
[ "$(k get endpointslices -l kubernetes.io/service-name=leader -o jsonpath='{..targetRef.name}')" = "store-$LEADER" ] && k get service leader -o jsonpath='{.spec.selector}' | grep -E 'pod-name|pod-index' && k exec console -- wget -qO- -T 1 leader
check "leader follows store-$LEADER" "leader가 store-$LEADER 파드를 가리킵니다" 2
answer peer.txt | grep -Ex "store-2\.members\.$NS\.svc\.cluster\.local\.?"
check 'The file has the stable name of store-2' '파일에 store-2의 고정된 이름이 있습니다' 1
unchanged statefulset/store
check 'The StatefulSet store is unchanged' 'store 스테이트풀셋이 그대로입니다' 0
k exec console -- wget -qO- -T 1 readers
check 'The Service readers works' 'readers 서비스가 동작합니다' 0
