ran_ok 'exec.*blog.*orders'
check 'Ask for the orders from the blog' '블로그에서 주문을 요청합니다'
