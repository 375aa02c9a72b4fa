did 'ok \S+ redis-cli .*carts-1\.carts\S*'
check 'Ask carts-1 by name' 'carts-1에 이름으로 물어보기'
did 'ok \S+ redis-cli .*carts-2\.carts\S*'
check 'Ask carts-2 by name' 'carts-2에 이름으로 물어보기'
if did 'ok \S+ redis-cli .*carts-2\.carts\S*( .*cart:42|( -p 6379)?$)'; then
  fact copies "$(kubectl exec carts-2 -- redis-cli exists cart:42)"
fi
fact asked
