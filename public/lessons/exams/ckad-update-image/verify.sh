holds deployment/store '[.spec.template.spec.containers[].image] == ["example/shop:2"]'
check 'store has the image example/shop:2' 'store의 이미지가 example/shop:2입니다' 1
rolled_out store "$COUNT"
check "store has $COUNT updated and available replicas" "store의 레플리카 ${COUNT}개가 업데이트되고 사용 가능합니다" 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
report_extras deployment/store
