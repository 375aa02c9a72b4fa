ran_ok 'exec .*free'
check 'Ask free' 'free로 확인'
ran_ok 'memory\.max'
check 'Read the cgroup' 'cgroup 읽기'
