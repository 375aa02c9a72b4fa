did 'ok \S+ redis-cli .*carts-1\.carts\S*'
check 'Ask carts-1 by name' 'carts-1에 이름으로 물어보기'
did 'ok \S+ redis-cli .*carts-2\.carts\S*'
check 'Ask carts-2 by name' 'carts-2에 이름으로 물어보기'
