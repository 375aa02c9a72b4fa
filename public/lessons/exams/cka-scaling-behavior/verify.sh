hpa() { k get hpa quotes -o json | jq -e "$1"; }

hpa ".spec | .minReplicas == 2 and .maxReplicas == $MAX"
check 'The autoscaler has the right range' '오토스케일러의 범위가 맞습니다' 1
hpa '.spec.metrics | length == 1 and .[0].resource.name == "cpu" and .[0].resource.target.averageUtilization == 65'
check 'The autoscaler has the right target' '오토스케일러의 목표가 맞습니다' 1
[ "$(k get hpa -o jsonpath='{.items[?(@.spec.scaleTargetRef.name=="quotes")].metadata.name}')" = quotes ]
check 'It is the only autoscaler of quotes' 'quotes의 유일한 오토스케일러입니다' 1
hpa ".spec.behavior.scaleDown.stabilizationWindowSeconds == $WINDOW"
check 'Scaling down has the stabilization window' '축소에 안정화 윈도우가 적용됩니다' 1
hpa '.spec.behavior.scaleDown | .selectPolicy != "Disabled" and [.policies[]? | [.type, .value, .periodSeconds]] == [["Pods", 1, 60]]'
check 'It removes at most one pod in 60 seconds' '60초에 파드를 최대 1개만 줄입니다' 1
hpa 'any(.status.conditions[]?; .type == "ScalingActive" and .status == "True")' && holds deployment/quotes 'any(.spec.template.spec.containers[]; .name == "proxy" and .resources.requests.cpu == "50m")'
check 'The autoscaler computes the utilization' '오토스케일러가 사용률을 계산합니다' 3
[ "$(field deployment/quotes '.spec.template.spec.containers[?(@.name=="app")].resources.requests.cpu')" = 150m ]
check 'The existing request is kept' '기존 요청량이 그대로입니다' 0
[ "$(field hpa/backend .spec.maxReplicas)" = 2 ] && unchanged hpa/backend
check 'The autoscaler of billing is unchanged' 'billing의 오토스케일러가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras hpa/quotes deployment/quotes
