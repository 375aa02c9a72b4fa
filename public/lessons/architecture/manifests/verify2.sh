grep -q '^kind: Deployment' cart.yaml
check 'cart.yaml holds a Deployment' 'cart.yaml에 디플로이먼트 저장'
ready=$(kubectl get deployment cart -o jsonpath='{.status.readyReplicas}') && did 'ok \S+ kubectl (.* )?(apply|create|replace) (.* )?(-f|--filename)\S*'
check 'You apply the Deployment cart from it' '그 파일로 cart 디플로이먼트 적용'
[ "${ready:-0}" -ge 1 ]
eventually 'Its pod runs' '파드 실행'
fact applied
