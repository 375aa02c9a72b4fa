[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" -ge 3 ]
check 'The shop has three replicas' 'shop의 레플리카를 3개로 늘립니다'
ran_ok 'iptables'
check 'Read the rules' '규칙을 읽습니다'
