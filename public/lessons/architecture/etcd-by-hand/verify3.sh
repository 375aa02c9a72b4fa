curl -s localhost:2379/v2/keys/color | grep -q red
check 'You set the key through API 2' 'API 2로 키를 저장합니다'
ran_ok 'get +color\b'
check 'You read it' '키를 읽어 봅니다'
