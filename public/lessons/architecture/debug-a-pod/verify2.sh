ran_ok 'describe +po|kubectl +(get +)?events'
check 'You read the events' '이벤트를 읽습니다'
ran_ok 'logs .*\bdb\b'
check 'You read the log' '로그를 읽습니다'
