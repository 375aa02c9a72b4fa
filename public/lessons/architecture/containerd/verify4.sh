ctr tasks ls | grep -q RUNNING
check 'A container started with ctr is running' 'ctr로 컨테이너 실행'
fact running
