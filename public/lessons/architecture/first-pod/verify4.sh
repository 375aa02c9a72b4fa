pod=$(kubectl get pod cache -o jsonpath='{.spec.containers[0].image} {..ready}')
[[ -n $pod && ! $pod =~ ^(docker.io/(library/)?)?redis[:\ ] ]]
mistake 'The pod `cache` has another image than `redis`. Check the spelling after `--image=`.' '`cache` 파드의 이미지가 `redis`가 아닙니다. `--image=` 뒤의 철자를 확인하세요.'
[ -n "$pod" ]
check 'The pod cache exists' 'cache 파드 만들기'
[[ $pod = *true ]]
eventually 'Its container runs' '컨테이너 실행'
did 'logs default/cache'
check 'You read its log' '로그 읽기'
