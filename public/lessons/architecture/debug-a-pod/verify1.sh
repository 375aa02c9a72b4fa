did '(refused )?logs default/shop'
check 'You ask for the log' '로그 요청'
did 'read events (default/)?\*(?!.*\.name=(?!shop\b))'
check 'You read the events' '이벤트 읽기'
