pods=$(k get pods -l app=catalog -o json | jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .metadata.name' | sort)

[ -n "$pods" ] && [ "$(serving catalog)" = "$pods" ] && survives_rollout catalog
check 'The endpoints are exactly the pods of catalog, also after a rollout' '롤아웃 후에도 엔드포인트가 catalog의 파드와 정확히 일치합니다' 2
responds catalog
check 'The Service responds on port 80' '서비스가 80 포트에서 응답합니다' 1
unchanged deployment/catalog
check 'The Deployment catalog is unchanged' 'catalog 디플로이먼트가 그대로입니다' 0
