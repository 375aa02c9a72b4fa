[ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" = 3 ]
check 'The shop has three replicas' 'shop의 레플리카를 3개로 늘리기'
did 'ok \S+ iptables\S*'
check 'Read the rules' '규칙 읽기'
fact scaled
