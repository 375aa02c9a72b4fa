ran 'logs +(pods?/)?shop\b'
check 'You ask for the log' '로그를 요청합니다'
ran_ok 'describe +po|kubectl +(get +)?events'
check 'You read the events' '이벤트를 읽습니다'
