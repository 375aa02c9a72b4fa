kubectl get deployment web && [ -z "$(kubectl get replicasets -o name)" ]
check 'web exists but has no ReplicaSet' 'web은 있지만 레플리카셋이 없습니다'
