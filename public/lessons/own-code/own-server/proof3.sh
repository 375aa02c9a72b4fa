visit() { ssh worker-1 curl -sim 1 "$1:8080$2" | grep -i '^visits:' | tr -dc 0-9; }
set -- $(kubectl get pods -l app=server -o json | jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .status.podIP // empty')
total=$(($(visit $1 /) + $(visit $2 /)))
[ $total -gt 8 ]; happened 0
[ $total = 3 ]; happened 1
