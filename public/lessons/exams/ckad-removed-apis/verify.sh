[ "$(k apply --dry-run=server -f /opt/catalog -o name | wc -l)" = 3 ]
check 'The API server accepts the three files' 'API 서버가 세 파일을 받아들입니다' 2
[ "$(field deployment/catalog .status.availableReplicas)" = 2 ] && inside billing curl -fsm 2 catalog
check 'Two pods serve catalog' '파드 두 개가 catalog의 요청을 처리합니다' 2
has_schedule reindex "$MINUTE 3 * * *"
check 'The CronJob has its schedule' '크론잡의 스케줄이 유지되었습니다' 1
holds ingress/catalog '.spec.rules[0] | .host == "catalog.example.com" and (.http.paths[0] | .path == "/books" and .pathType == "Prefix" and .backend.service.name == "catalog" and .backend.service.port.number == 80)'
check 'The Ingress routes the prefix /books to catalog' '인그레스가 /books 접두사를 catalog로 라우팅합니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras deployment/catalog cronjob/reindex
settings() { jq -cSs '[.[] | (.items // [.])[] | [.kind, .metadata.name, (.spec | .replicas, .schedule, .rules, .suspend // false, .paused // false), [.spec | .. | .image? | strings]]] | sort'; }
[ "$(k create --dry-run=client -f /opt/catalog -o json | settings)" != "$(k get deployment/catalog cronjob/reindex ingress/catalog -o json | settings)" ]
extra_setting catalog 'has manifests that differ from the live objects' '매니페스트가 클러스터의 오브젝트와 다릅니다'
holds ingress/catalog '.spec | .defaultBackend != null or ([.rules[].http.paths[]?] | length > 1)'
extra_setting Ingress/catalog 'has an additional route' '라우팅 규칙이 추가되었습니다'
