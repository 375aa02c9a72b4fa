did 'read events (default/)?\*(?!.*\.name=(?!report\b))'
check 'You read the events' '이벤트 읽기'
