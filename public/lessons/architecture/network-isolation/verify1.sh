did 'request (orders\S*|[\d.:]+) 200 \S+ from blog/\S+'
check 'Ask for the orders from the blog' '블로그에서 주문 요청'
