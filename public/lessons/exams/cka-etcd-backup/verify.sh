revision_of() { etcdutl snapshot status "/srv/backup/$1.db" -w json | jq .revision; }
revision=$(revision_of "$FILE")
[ "$revision" -gt "$(cat /var/tmp/.initial-revision)" ]
check 'The new snapshot is valid' '새 스냅샷이 유효합니다' 2
[[ $(stat -c %a "/srv/backup/$FILE.db") = ?00 ]]
check 'Only its owner has access to it' '소유자만 접근할 수 있습니다' 1
[ -n "$revision" ] && [ "$(answer revision.txt)" = "$revision" ]
check "The answer has the snapshot's revision" '답안에 스냅샷의 리비전이 적혀 있습니다' 1
# The namespace was created after the older snapshot.
[ -n "$revision" ] && grep -qa "/registry/namespaces/$NS" /var/lib/etcd-verify/member/snap/db
check 'The snapshot is restored into /var/lib/etcd-verify' '스냅샷이 /var/lib/etcd-verify에 복원되었습니다' 2
[ "$(tar -xzOf /srv/backup/pki.tar.gz | sort)" = "$(find /etc/kubernetes/pki -type f -exec cat {} + | sort)" ]
check 'The archive has the PKI directory' '아카이브에 PKI 디렉터리가 있습니다' 1
[ "$(revision_of initial)" = "$(cat /var/tmp/.initial-revision)" ] && same_files /srv/backup/initial.db
check 'The older snapshot is unchanged' '이전 스냅샷이 그대로입니다' 0
grep 'path: /var/lib/etcd$' /etc/kubernetes/manifests/etcd.yaml
check 'etcd keeps its data directory' 'etcd의 데이터 디렉터리가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
