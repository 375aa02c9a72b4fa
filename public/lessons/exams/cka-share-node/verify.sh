bytes() { echo "$1" | awk '{ n = $0 + 0; base = /i$/ ? 1024 : 1000; if (/[kK]/) n *= base; if (/M/) n *= base ^ 2; if (/G/) n *= base ^ 3; if (/m/) n /= 1000; printf "%.0f\n", n }'; }
allocatable=$(bytes "$(kubectl get node worker-1 -o jsonpath='{.status.allocatable.memory}')")
request=$(bytes "$(k get deployment "$APP" -o jsonpath='{.spec.template.spec.containers[?(@.name=="main")].resources.requests.memory}')")

rolled_out "$APP" 3 && [ "$(nodes_of "$APP")" = 'worker-1 worker-1 worker-1' ]
check 'Three replicas are ready on worker-1' '레플리카 3개가 worker-1에서 준비되었습니다' 3
[ $((request * 100)) -ge $((allocatable * 15)) ]
check 'main requests at least 15% of the memory' 'main이 메모리의 15% 이상을 요청합니다' 2
[ "$(k get pods -l "app=$APP" -o jsonpath='{.items[*].status.qosClass}')" = 'Guaranteed Guaranteed Guaranteed' ]
check 'The pods are Guaranteed' '파드가 Guaranteed입니다' 2
[ "$(field "deployment/$APP" '.spec.template.spec.initContainers[0].name')" = prepare ] && kept "deployment/$APP" '.spec.template.spec.initContainers[0] | .image, .command'
check 'The init container is kept' '초기화 컨테이너가 그대로 있습니다' 0
unchanged deployment/database
check 'The Deployment database is unchanged' 'database 디플로이먼트가 그대로입니다' 0
available database
check 'database is available' 'database 디플로이먼트가 사용 가능합니다' 0
