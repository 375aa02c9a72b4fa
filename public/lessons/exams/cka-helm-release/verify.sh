values=$(helm get values site -n "$NS" -o json)
[ "$(answer revision.txt)" = 2 ]
check 'The answer has the revision' '답안에 해당 리비전이 적혀 있습니다' 1
jq -e '.service.type == "NodePort" and ([paths(scalars)] - [["replicaCount"], ["service", "type"]] == [])' <<<"$values"
check "The release has that revision's values" '릴리스에 그 리비전의 값이 적용되었습니다' 2
[ "$(jq -r .replicaCount <<<"$values")" = "$COUNT" ] && rolled_out site-nginx "$COUNT"
check "The release has $COUNT ready replicas" "릴리스의 레플리카 ${COUNT}개가 준비되었습니다" 2
settings() { grep -E '^[ -]*(image|replicas):' | tr -d ' "-' | sort -u; }
[ "$(settings < /opt/answers/site.yaml)" = "$(helm get manifest site -n "$NS" | settings)" ] && grep "replicas: $COUNT" /opt/answers/site.yaml && grep 'type: NodePort' /opt/answers/site.yaml && grep 'kind: Deployment' /opt/answers/site.yaml
check 'The file has the resulting manifest' '파일에 결과 매니페스트가 있습니다' 1
history=$(helm history site -n "$NS" -o json)
jq -e '.[-1].revision >= 4' <<<"$history"
check 'The history is kept' '이력이 유지됩니다' 0
jq -e '.[-1].chart == "nginx-21.0.0"' <<<"$history"
check 'The chart version is kept' '차트 버전이 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
