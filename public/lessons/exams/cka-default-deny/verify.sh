holds networkpolicy/default-deny '.spec.podSelector | (.matchLabels // {} | length) + (.matchExpressions // [] | length) == 0'
check 'default-deny selects every pod' 'default-deny가 모든 파드를 선택합니다' 1
allows_only ingress "$NS/app=ledger"
check 'No incoming traffic is allowed' '들어오는 트래픽이 허용되지 않습니다' 2
allows egress "$NS/app=ledger" '*'
check 'Outgoing traffic is unrestricted' '나가는 트래픽이 제한되지 않습니다' 0
unchanged deployment/ledger
check 'The Deployment ledger is unchanged' 'ledger 디플로이먼트가 그대로입니다' 0
holds networkpolicies 'any(.items[].spec; (.policyTypes | index("Ingress")) and (.ingress | length > 0))'
extra_setting "Namespace/$NS" 'has a NetworkPolicy that allows incoming traffic' '들어오는 트래픽을 허용하는 네트워크 폴리시가 있습니다'
