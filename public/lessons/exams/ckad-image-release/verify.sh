image="registry.example.com/$NS/menu:$TAG"
[ "$(podman image inspect "$image" | jq -r '.[0].Config.Labels.team')" = "$NS" ]
check 'The image is built with its label' '레이블이 있는 이미지가 빌드되었습니다' 2
[ "$(field deployment/menu '.spec.template.spec.containers[0].image')" = "$image" ] && rolled_out menu
check 'The pushed image is rolled out' '푸시한 이미지가 롤아웃되었습니다' 2
[ -z "$(field deployment/menu .spec.template.spec.volumes)" ] && inside billing curl -fsm 2 menu | grep -q "Menu $TAG of $NS"
check 'The Service returns the page from the image' '서비스가 이미지의 페이지를 반환합니다' 3
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
