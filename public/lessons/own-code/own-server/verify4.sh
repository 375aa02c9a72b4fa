visit() { ssh worker-1 curl -sim 1 "$1:8080$2" | grep -i '^visits:' | tr -dc 0-9; }
set -- $(kubectl get pods -l app=server -o json | jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .status.podIP // empty')
available server && [ $# -ge 2 ]
check 'The server has at least two pods' '서버 파드가 두 개 이상입니다' 0
rolled_out server && first=$(visit $1 /check) && [ "$(visit $2 /check) $(visit $1 /check)" = "$((first + 1)) $((first + 2))" ]
check 'Each pod continues the count of the other' '한 파드가 센 값을 다른 파드가 이어서 셉니다'
[ -n "$first" ] && visit $1 /check-other >/dev/null && [ "$(visit $1 /check)" = $((first + 3)) ]
check 'Each path has its own count' '경로마다 따로 셉니다'
