did 'request (localhost|127.0.0.1):\d+ 200 \S+ from laptop'
check 'The shop responds through the tunnel' '쇼핑몰이 터널을 통해 응답'
did 'request (localhost|127.0.0.1):\d+ 200 \S+ from laptop' 'request (localhost|127.0.0.1):\d+ 200 \S+ from laptop' 'request (localhost|127.0.0.1):\d+ 200 \S+ from laptop'
check 'You call it three times' '세 번 호출'
