k() { kubectl -n "$NS" "$@"; }
answer() { xargs < "/opt/answers/$1"; }
unchanged() { [ "$(k get deployment "$1" -o jsonpath='{.metadata.generation}')" = 1 ]; }
responds() { curl -fsm 2 "$(k get service "$1" -o jsonpath='{.spec.clusterIP}')"; }

revision_of() { etcdutl snapshot status "/srv/backup/$1.db" -w json | jq .revision; }
revision=$(revision_of "$FILE")
[ "$revision" -gt "$(cat /var/tmp/.initial-revision)" ] && [[ $(stat -c %a "/srv/backup/$FILE.db") = ?00 ]]
check 'The new snapshot is valid and private' '새 스냅샷이 유효하고 소유자만 접근할 수 있습니다' 3
[ -n "$revision" ] && [ "$(answer revision.txt)" = "$revision" ]
check "The answer has the snapshot's revision" '답안에 스냅샷의 리비전이 적혀 있습니다' 1
# The namespace was created after the older snapshot.
[ -n "$revision" ] && grep -qa "/registry/namespaces/$NS" /var/lib/etcd-verify/member/snap/db
check 'The snapshot is restored into /var/lib/etcd-verify' '스냅샷이 /var/lib/etcd-verify에 복원되었습니다' 2
keys=$(tar -tzf /srv/backup/pki.tar.gz | grep -E '(^|/)(ca|sa)[.]key$') && [ "$(tar -xzOf /srv/backup/pki.tar.gz $keys | sort)" = "$(cat /etc/kubernetes/pki/{ca,sa,etcd/ca}.key | sort)" ]
check 'The archive has the PKI directory' '아카이브에 PKI 디렉터리가 들어 있습니다' 1
[ "$(revision_of initial)" = "$(cat /var/tmp/.initial-revision)" ] && grep 'path: /var/lib/etcd$' /etc/kubernetes/manifests/etcd.yaml
check 'The older snapshot and the live data directory are kept' '이전 스냅샷과 현재 데이터 디렉터리가 유지됩니다' 0
unchanged billing && responds billing
check 'billing is unchanged and responds' 'billing이 변경되지 않았고 응답합니다' 0
