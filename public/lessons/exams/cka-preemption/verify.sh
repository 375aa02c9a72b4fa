value=$(kubectl get priorityclass urgent -o jsonpath='{.value}')
cores=$(kubectl get node worker-1 -o jsonpath='{.status.allocatable.cpu}')

[ "${value:-0}" -gt "$LOW" ] && [ "$value" -lt $((LOW + 500)) ]
check 'urgent ranks between batch and ledger' 'urgent가 batch와 ledger 사이에 있습니다' 2
rolled_out checkout 1 && [ "$(k get deployment checkout -o jsonpath='{.spec.template.spec.priorityClassName}')" = urgent ]
check 'checkout runs with urgent' 'checkout이 urgent로 실행됩니다' 3
holds priorityclass/patient ".value == ${value:-null}"
check 'patient has the same value' 'patient의 값이 같습니다' 1
holds priorityclass/patient '.preemptionPolicy == "Never"'
check 'Its pods never preempt others' '그 파드는 다른 파드를 선점하지 않습니다' 1
[ "$(field deployment/checkout '.spec.template.spec.containers[0].resources.requests.cpu')" = "$((cores * 300))m" ] && kept deployment/checkout '.spec.template.spec.containers[].resources.requests'
check 'checkout keeps its requests' 'checkout의 요청량이 그대로입니다' 0
unchanged deployment/batch
check 'The Deployment batch is unchanged' 'batch 디플로이먼트가 그대로입니다' 0
unchanged deployment/ledger
check 'The Deployment ledger is unchanged' 'ledger 디플로이먼트가 그대로입니다' 0
available ledger
check 'ledger is available' 'ledger 디플로이먼트가 사용 가능합니다' 0
[ "$(kubectl get priorityclass silver gold -o jsonpath='{.items[*].value}')" = "$LOW $((LOW + 500))" ] && unchanged priorityclass/{bronze,silver,gold}
check 'The existing classes are unchanged' '기존 클래스가 그대로입니다' 0
! kubectl get priorityclasses -o jsonpath='{.items[*].globalDefault}' | grep true
check 'No class is the default' '기본 클래스가 없습니다' 0
holds deployment/checkout '.spec.template.spec.nodeName != null'
extra_setting Deployment/checkout 'bypasses the scheduler with nodeName' 'nodeName으로 스케줄러를 우회합니다'
