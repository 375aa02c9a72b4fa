did 'read events (default/)?\*(?!.*\.name=(?!db\b))'
check 'You read the events' '이벤트 읽기'
did 'logs default/db'
check 'You read the log' '로그 읽기'
