visit() { ssh worker-1 curl -sim 1 "$1:8080$2" | grep -i '^visits:' | tr -dc 0-9; }
set -- $(kubectl get pods -l app=server -o json | jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .status.podIP // empty')
available server && [ $# -ge 2 ]
check 'The server has at least two pods' '서버 파드가 두 개 이상입니다' 0
# How far the first pod's count of a path rises across one other visit.
rise() {
  local before after
  before=$(visit $pod $1); visit $2 $3 > /dev/null; after=$(visit $pod $1)
  if [[ -n $before && -n $after ]]; then echo "Visits +$((after - before))"; else echo '<none>'; fi
}
pod=$1
[ $# -ge 2 ] && rolled_out server && ready=yes
[ -n "$ready" ] && for path in /check /check-other; do test_case "GET $path: pod 1, pod 2, pod 1" 'Visits +2' "$(rise $path $2 $path)"; done
check 'Each pod continues the count of the other' '한 파드가 센 값을 다른 파드가 이어서 셉니다'
[ -n "$ready" ] && test_case 'GET /check, /check-other, /check' 'Visits +1' "$(rise /check $1 /check-other)"
check 'Each path has its own count' '경로마다 따로 셉니다'
