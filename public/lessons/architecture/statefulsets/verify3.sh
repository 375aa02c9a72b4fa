ran_ok 'carts-1\.carts'
check 'Ask carts-1 by name' 'carts-1에 이름으로 물어봅니다'
ran_ok 'carts-2\.carts'
check 'Ask carts-2 by name' 'carts-2에 이름으로 물어봅니다'
