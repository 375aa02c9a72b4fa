releases=$(helm list -A -o json | jq -r '.[] | "\(.name) \(.chart) \(.status) \(.revision)"')
values() { helm get values "$1" -n "$NS" -o json | jq -r "$2"; }
upgraded() { grep -q '^public forecast-1.1.0 deployed' <<< "$releases"; }
upgraded && rolled_out public
check 'public is upgraded' 'public이 업그레이드되었습니다' 1
upgraded && [ "$(values public '"\(.replicaCount) \(.message)"')" = "$COUNT sunny-$NS" ] && rolled_out public "$COUNT"
check 'The upgrade keeps the values of public' '업그레이드 후에도 public의 기존 값이 유지됩니다' 2
grep -q '^partner forecast-1.0.0 deployed' <<< "$releases" && [ "$(values partner '"\(.image) \(.message)"')" = 'null partners' ] && rolled_out partner
check 'partner is back at its previous revision' 'partner가 이전 리비전으로 돌아갔습니다' 2
[ -n "$releases" ] && ! grep -q 'forecast-0.9.0 deployed' <<< "$releases" && ! kubectl -n "$NS-lab" get deployment trial
check 'The release of version 0.9.0 is uninstalled' '0.9.0 버전의 릴리스가 제거되었습니다' 2
grep -qx 'legacy forecast-1.0.0 deployed 1' <<< "$releases" && NS=$NS-lab unchanged deployment/legacy
check 'The other releases are unchanged' '다른 릴리스가 그대로입니다' 0
