ctr tasks ls | grep -q 'cache.*RUNNING'
check 'The task cache is running' 'cache 태스크가 실행 중입니다'
