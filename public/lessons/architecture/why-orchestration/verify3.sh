! ping -c 1 -W 1 worker-2
mistake '`worker-2` is off, and the shop needs it in this step. Switch off only `worker-1`.' '이 단계에서 쇼핑몰에 필요한 `worker-2`가 꺼져 있습니다. `worker-1`만 끄세요.'
! ping -c 1 -W 1 worker-1
check 'worker-1 loses power' 'worker-1의 전원 끄기'
[ "$(kubectl get pods --field-selector=spec.nodeName=worker-2 --no-headers | grep -c '1/1 *Running')" -ge 4 ]
eventually 'You watch what the cluster does' '클러스터가 어떻게 하는지 지켜보기'
fields='{.spec.nodeName} {.metadata.name} {..ready} deleted={.metadata.deletionTimestamp} {..reason}{"\n"}'
pods=$(kubectl get pods -l app=shop --sort-by=.metadata.creationTimestamp -o jsonpath="{range .items[*]}$fields{end}")
if ! grep -q '^worker-1 .* deleted= ' <<<"$pods"; then
  fact replaced "$(awk '/DeletionByTaintManager/ { old = $2 } END { if (old) print old, $2, $3 }' <<<"$pods")"
fi
