pod=$(kubectl get pod web -o jsonpath='{.metadata.labels.app} {.metadata.labels.env} {..ready}')
check 'The cluster accepts the pod' '클러스터가 파드를 받아들이게 하기'
[[ $pod = 'web test '* ]]
check 'The selector finds it' '셀렉터로 찾을 수 있게 하기'
[[ $pod = *true ]]
eventually 'It runs' '파드 실행'
[ -s web.yaml ]
check 'Your changes are in web.yaml' 'web.yaml에 변경 내용 저장'
fact file "$(kubectl create -f web.yaml --dry-run=client -o jsonpath='{.metadata.labels.app} {.metadata.labels.env} {.spec.labels}')"
