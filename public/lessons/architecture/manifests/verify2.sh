grep -q '^kind: Deployment' cart.yaml
check 'cart.yaml holds a Deployment' 'cart.yaml에 디플로이먼트를 저장합니다'
ready=$(kubectl get deployment cart -o jsonpath='{.status.readyReplicas}') && ran_ok '(apply|create) .*-f *cart'
check 'You apply the Deployment cart from it' '그 파일로 cart 디플로이먼트를 적용합니다'
[ "${ready:-0}" -ge 1 ]
eventually 'Its pod runs' '파드가 실행됩니다'
