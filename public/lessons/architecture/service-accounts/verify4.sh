can() {
  local found=no
  kubectl auth can-i "${@:3}" --as="system:serviceaccount:default:$2" -q && found=yes
  test_case "$2: can-i ${*:3}" "$1" $found
  [ $found = "$1" ]
}
! may_only default:report 'get,list,watch pods,deployments.apps default' && excess=yes
mistake 'The account `report` can do more than read pods and Deployments. Name only the verbs and resources that it needs.' '`report` 어카운트가 파드와 디플로이먼트 조회 외의 일도 할 수 있습니다. 필요한 동작과 리소스만 적으세요.'
# may_only decides. These show an example of the excess.
[ -n "$excess" ] && can no report list secrets && can no report delete pods && can no report delete deployments.apps && can no report list pods -A
[ -z "$excess" ]
check 'report has no needless access' 'report에 불필요한 권한 없음' 0
can yes report list pods
check 'report can list pods' 'report의 파드 목록 조회 허용'
can yes report list deployments.apps
check 'report can list Deployments' 'report의 디플로이먼트 목록 조회 허용'
can no default list pods && may_only default:default && revoked=yes
check 'plugin cannot' 'plugin의 조회 차단'
if [ -n "$revoked" ] && ! kubectl diff -f ~/role.yaml &> /dev/null; then fact file stale; fi
