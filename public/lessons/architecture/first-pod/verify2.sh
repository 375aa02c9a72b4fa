did 'ok default/shop/\S+ (ps|top|pstree)'
check 'You list the processes in the container' '컨테이너 안의 프로세스 조회'
