ran_ok '(describe|events).*\breport\b|kubectl +(get +)?events *$|describe +pods? *$'
check 'You read the events' '이벤트를 읽습니다'
