ran_ok 'top +po'
check 'You have measured the pods' '파드의 사용량을 측정합니다'
ran_ok 'top +no'
check 'You have measured the nodes' '노드의 사용량을 측정합니다'
