did 'ok \S+ crictl runp'
check 'Create the pod' '파드 만들기'
# The first line lists the pods too. This listing must be a line of its own.
did 'ok \S+ crictl runp' 'ok \S+ crictl pods' && ran_ok '^ *(sleep [0-9]+ *(;|&&) *)?(sudo +)?crictl +pods' && [ -z "$(crictl pods -q --name debug)" ]
check 'List it again a few seconds later' '몇 초 뒤에 다시 조회'
