visit() { ssh worker-1 curl -sim 1 "$1:8080$2" | grep -i '^visits:' | tr -dc 0-9; }
set -- $(kubectl get pods -l app=server -o json | jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .status.podIP // empty')
[ "$(visit $1 /proof) $(visit $2 /proof)" = '1 1' ]
check 'Each pod begins at 1'
