[ "$FAILED" -gt 0 ]
mistake 'Requests failed. `v3` never gets ready, so the shop depends on `v2`.' '요청이 실패했습니다. `v3`은 끝내 준비되지 않으므로 `v2`가 남아 있어야 합니다.'
[ "$RECENTLY_SUCCEEDED" = 0 ] && [ "$FAILED" = 0 ]
mistake 'The traffic has been stopped. The customers have to keep coming.' '트래픽이 중지되었습니다. 손님은 계속 들어와야 합니다.'
holds replicaset/v3 '.spec.template.spec.containers[0].image != "example/shop:3"'
mistake 'Change only the number of pods in `v3`.' '`v3`에서는 파드 수만 바꾸세요.'
sets=$(kubectl get replicasets -o jsonpath='{range .items[*]}{.metadata.name}={.spec.replicas}/{.status.readyReplicas} {end}')
kubectl get events --field-selector reason=Started -o name | grep -q /v3-
tried=$?
[ $tried = 0 ]
check 'A pod of v3 has started' 'v3 파드 실행해 보기'
[[ $tried = 0 && $sets = *v2=2/* && $sets = *v3=0/* ]]
check 'You ask for two working pods, and no others' '정상 버전의 파드 두 개만 요청'
[[ $tried = 0 && $sets = *v2=2/2* ]] && [ -z "$(kubectl get pods -l version=v3 -o name)" ]
eventually 'Only those two are left' '그 두 파드만 남음'
