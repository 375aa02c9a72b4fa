kubectl get events | grep -q 'already present on machine'
check 'An event says why'
