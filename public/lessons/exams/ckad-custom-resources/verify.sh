can() { k auth can-i "$1" "$2" --as="system:serviceaccount:$NS:auditor"; }
[ "$(sed 's|.*/||' /opt/answers/crds.txt | sort | xargs)" = 'policies.backup.example.com restores.backup.example.com' ]
check 'The file lists the definitions of the group' '파일에 그룹의 정의가 나열되어 있습니다' 1
holds policies.backup.example.com/documents '.spec | .frequency == "Daily" and .source.claimName == "documents" and .retentionHours == '"$((DAYS * 24))"
check 'The policy has the required settings' '정책의 설정이 올바릅니다' 3
can list policies.backup.example.com && may_only "$NS:auditor" "list policies.backup.example.com $NS"
check 'auditor can only list the backup policies of its namespace' 'auditor는 자기 네임스페이스의 백업 정책 목록만 조회할 수 있습니다' 2
unchanged crds
check 'The definitions are unchanged' '정의가 그대로입니다' 0
unchanged policies.backup.example.com/mail
check 'The policy mail is unchanged' 'mail 정책이 그대로입니다' 0
