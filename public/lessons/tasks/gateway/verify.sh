all() {
  for _ in 1 2 3 4 5 6; do
    [ "$(kubectl exec client -- wget -qO- -T 2 --header "Host: $HOST" --header "version: $1" public-nginx)" = "$2" ] || return 1
  done
}
all next canary
check 'Requests with the header go to canary' '헤더가 있는 요청이 canary로 전달됩니다'
all other stable
check 'Other requests go to stable' '나머지 요청이 stable로 전달됩니다'
