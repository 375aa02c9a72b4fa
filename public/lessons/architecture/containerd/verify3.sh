ran_ok 'exec .*free'
check 'Ask free' 'free로 확인합니다'
ran_ok 'memory\.max'
check 'Read the cgroup' 'cgroup을 읽습니다'
