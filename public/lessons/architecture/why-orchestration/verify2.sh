ran 'port-forward .*shop' && ran_ok 'curl .*(localhost|127\.0\.0\.1):'
check 'The shop responds through the tunnel' '쇼핑몰이 터널을 통해 응답합니다'
ran_ok 'curl .*(localhost|127\.0\.0\.1):' 3
check 'You call it three times' '세 번 호출합니다'
