did 'ok \S+ crictl runp'
check 'Create the pod' '파드 만들기'
did 'ok \S+ crictl runp' 'ok \S+ crictl pods' && [ -z "$(crictl pods -q --name debug)" ]
check 'List it again a few seconds later' '몇 초 뒤에 다시 조회'
fact gone
