fields='{.kind}/{.metadata.name} {.spec.replicas} {..image} {.spec.template.metadata.labels.tier}'
file=$(kubectl create -f menu.yaml --dry-run=client -o jsonpath="$fields")
[[ $file =~ ^Deployment/menu\ 3\ (docker.io/(library/)?)?nginx[:\ ] ]]
check 'menu.yaml describes three replicas of nginx' 'menu.yaml에 nginx 레플리카 세 개 적기'
[[ $file = *' front' ]]
check 'Its pod template has the label' '파드 템플릿에 레이블 적기'
[ -n "$file" ] && [ "$(kubectl get deployment menu -o jsonpath="$fields")" = "$file" ]
check 'The file is applied' '파일 적용'
rolled_out menu 3
eventually 'Three pods run' '파드 세 개 실행'
