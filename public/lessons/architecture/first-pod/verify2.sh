ran_ok 'exec .*shop.* ps'
check 'You list the processes in the container' '컨테이너 안의 프로세스를 조회합니다'
