# Prints a quantity in millicores, or in Mi.
amount() {
  awk -v q="$1" -v kind="$2" 'BEGIN {
    unit = q; sub(/^[0-9.]*/, "", unit)
    scale["cpu"] = 1000; scale["cpum"] = 1
    scale["memory"] = 1 / 1048576; scale["memoryKi"] = 1 / 1024; scale["memoryMi"] = 1; scale["memoryGi"] = 1024
    scale["memoryk"] = 1 / 1048.576; scale["memoryM"] = 1 / 1.048576; scale["memoryG"] = 1000 / 1.048576
    print int(q * scale[kind unit])
  }'
}
IFS='|' read -r cpu memory cpuLimit memoryLimit catalog replicas <<<"$(kubectl get deployment shop -o jsonpath='{..requests.cpu}|{..requests.memory}|{..limits.cpu}|{..limits.memory}|{..env[?(@.name=="MEMORY_MB")].value}|{.spec.replicas}')"
pod=$(kubectl get pods -l app=shop -o jsonpath='{..conditions[?(@.type=="PodScheduled")].reason} {..ready} {..restartCount}')
[[ $pod = *Unschedulable* ]]
mistake 'No node has that much room, so the pod is Pending. Request what the shop uses, not all that it might.' '그만한 자리가 있는 노드가 없어 파드가 Pending 상태입니다. 실제로 쓰는 만큼만 요청하세요.'
[ -n "$replicas" ] && [ "$catalog $replicas" != '200 1' ]
mistake 'Keep one replica and the whole catalog. Change only the resources.' '레플리카 하나와 카탈로그 크기는 그대로 두고 resources만 바꾸세요.'
[ "$(amount "$cpuLimit" cpu)" -gt 150 ] && [ "$(amount "$memoryLimit" memory)" -gt 200 ]
check 'Both limits are above what the shop uses' '두 제한을 사용량보다 높게 잡기'
[ "$(amount "${cpu:-$cpuLimit}" cpu)" -ge 150 ] && [ "$(amount "${memory:-$memoryLimit}" memory)" -ge 200 ]
check 'Both requests cover what it uses' '두 요청량을 사용량 이상으로 잡기'
[ "$pod" = ' true 0' ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'Every request succeeds' '모든 고객에게 응답'
[ -s shop.yaml ]
check 'Your changes are in shop.yaml' 'shop.yaml에 변경 내용 저장'
IFS='|' read -ra file <<<"$(kubectl create -f shop.yaml --dry-run=client -o jsonpath='{..limits.cpu}|{..limits.memory}|{..requests.cpu}|{..requests.memory}')"
if [ "$(amount "${file[0]}" cpu)" -gt 150 ] && [ "$(amount "${file[1]}" memory)" -gt 200 ] &&
  [ "$(amount "${file[2]:-${file[0]}}" cpu)" -ge 150 ] && [ "$(amount "${file[3]:-${file[1]}}" memory)" -ge 200 ]; then
  fact file sized "$cpuLimit" "$memoryLimit" "$RECENTLY_SUCCEEDED"
else
  fact file differs
fi
