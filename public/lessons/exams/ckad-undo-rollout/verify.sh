holds deployment/cart '[.spec.template.spec.containers[] | [.image, (.env | length)]] == [["nginx:1.27", 0]]'
check 'cart has the containers of the previous revision' 'cart의 컨테이너가 이전 리비전과 같습니다' 2
rolled_out cart 2
check 'Both replicas are updated and available' '레플리카 2개가 업데이트되고 사용 가능합니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
report_extras deployment/cart
