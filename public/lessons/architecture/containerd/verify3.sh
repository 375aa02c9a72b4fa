did 'ok default/shop\S+ free'
check 'Ask free' 'free로 확인'
did 'ok \S+ .*memory\.max'
check 'Read the cgroup' 'cgroup 읽기'
fact read
