can() { kubectl auth can-i "$2" "$3" --as="system:serviceaccount:default:$1" -q; }
! may_only default:report 'get,list,watch pods,deployments.apps default'
mistake 'The account `report` can do more than read pods and Deployments. Name only the verbs and resources that it needs.' '`report` 어카운트가 파드와 디플로이먼트 조회 외의 일도 할 수 있습니다. 필요한 동작과 리소스만 적으세요.'
can report list pods
check 'report can list pods' 'report의 파드 목록 조회 허용'
can report list deployments.apps
check 'report can list Deployments' 'report의 디플로이먼트 목록 조회 허용'
may_only default:default
check 'plugin cannot' 'plugin의 조회 차단'
