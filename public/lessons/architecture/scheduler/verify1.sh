[ "$(kubectl get pod fast -o jsonpath='{.status.conditions[0].reason}')" = Unschedulable ]
check 'The pod fast is unschedulable' 'fast 파드를 스케줄링할 수 없습니다'
