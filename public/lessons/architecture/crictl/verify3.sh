id=$(crictl ps -q --name shop)
[ "$id" != "$(cat /tmp/shop-id)" ]
check 'The container is stopped' '컨테이너 중지'
[ -n "$id" ] && did 'read pods'
check 'Ask kubectl' 'kubectl로 조회'
