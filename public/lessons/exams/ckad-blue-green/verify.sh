reply() { curl -fsm 2 "$(field "service/$1" .spec.clusterIP)"; }
rolled_out checkout-green "$COUNT" && holds deployment/checkout-green '.spec.template.spec.containers[0].image == "example/shop:2"'
check 'Green is ready with version 2' '그린이 버전 2로 준비되었습니다' 1
holds deployment/checkout-green '.spec.template.metadata.labels | .app == "checkout" and .slot == "green"'
check 'Its pods have both labels' '파드에 두 레이블이 있습니다' 1
probe='.spec.template.spec.containers[0].readinessProbe'
holds deployment/checkout-green "$probe == $(field deployment/checkout-blue "$probe")"
check 'It has the readiness probe of blue' '블루와 같은 준비성 프로브가 있습니다' 1
! serving checkout | grep -qv '^checkout-green-' && reply checkout | grep -q 'shop 2'
check 'checkout is served by green only' 'checkout이 그린으로만 연결됩니다' 3
! serving checkout-previous | grep -qv '^checkout-blue-' && reply checkout-previous | grep -q 'shop 1'
check 'checkout-previous is served by blue only' 'checkout-previous가 블루로만 연결됩니다' 2
unchanged deployment/checkout-blue
check 'The Deployment checkout-blue is unchanged' 'checkout-blue 디플로이먼트가 그대로입니다' 0
available checkout-blue
check 'checkout-blue is available' 'checkout-blue 디플로이먼트가 사용 가능합니다' 0
report_extras deployment/checkout-green service/checkout
