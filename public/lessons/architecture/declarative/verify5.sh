state=$(kubectl get deployment shop -o jsonpath='{.spec.replicas} {.metadata.labels.team}')
[[ $state != '5 '* ]]
mistake 'Your file took `replicas` from the autoscaler, and the shop lost three pods.' '파일이 오토스케일러의 `replicas`를 덮어써서 파드 세 개가 사라졌습니다.'
[[ $state = *' sales' ]] && grep -q 'team: *sales' shop.yaml
check 'The file and the Deployment say team: sales' '파일과 디플로이먼트에 team: sales 레이블 지정'
! grep -Eq '^ *replicas:' shop.yaml
check 'The file cannot conflict with the autoscaler' '파일과 오토스케일러의 충돌 방지'
