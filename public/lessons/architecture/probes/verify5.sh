IFS='|' read -r readiness liveness <<<"$(kubectl get deployment cart -o jsonpath='{..readinessProbe.httpGet}{..readinessProbe.exec}|{..livenessProbe.httpGet}{..livenessProbe.exec}')"
[ -n "$readiness" ] && [ -z "$liveness" ]
mistake 'A broken pod will leave the Service, but stay broken. Only a failing liveness probe restarts it.' '고장 난 파드가 서비스에서는 빠지지만 고장 난 채로 남습니다. 재시작은 활성 프로브가 실패해야 일어납니다.'
pods=$(kubectl get pods -l app=cart -o jsonpath='{range .items[*]}{.metadata.name} {..readinessProbe.failureThreshold} {..ready} {..restartCount}{"\n"}{end}')
read -r restarted threshold ready _ < <(grep ' [1-9][0-9]*$' <<<"$pods")
# A pod leaves the Service once its readiness probe has failed that many times. A refused connection is the restart's doing.
failures=$(kubectl get events --field-selector "reason=Unhealthy,involvedObject.name=$restarted" -o json |
  jq '[.items[] | select(.message | test("^Readiness") and (test("refused") | not)) | .count] | add // 0')
[ -n "$restarted" ] && [ "$failures" -lt "$threshold" ] && early=1
[ -n "$early" ] && ! kubectl get events --field-selector "reason=Killing,involvedObject.name=$restarted" | grep -q 'failed liveness' && crashed=1
mistake 'A container exited without a failed liveness probe, which tests neither probe. Delete that pod, and break one with a request to /break.' '활성 프로브가 실패하지 않았는데 컨테이너가 종료되어 프로브를 시험하지 못했습니다. 그 파드를 삭제하고, /break 요청으로 파드 하나를 고장 내세요.'
[ -n "$early" ] && [ -z "$crashed" ]
mistake 'The broken pod got requests until it was restarted. Its readiness probe must fail sooner than its liveness probe.' '고장 난 파드가 재시작될 때까지 요청을 받았습니다. 준비성 프로브가 활성 프로브보다 먼저 실패해야 합니다.'
[ -n "$readiness" ] && [ -n "$liveness" ]
check 'Both probes ask the program' '두 프로브가 모두 프로그램에 직접 묻게 하기'
[ -n "$liveness" ] && did 'request \S+ 200 /break' && { [ -n "$restarted" ] || kubectl logs -l app=cart --tail=1 | grep -q unhealthy; }
check 'One of the new pods is broken' '새 파드 하나를 고장 내기'
[ "$ready" = true ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'It leaves the Service, restarts and serves again' '파드가 서비스에서 빠졌다가 재시작되어 다시 응답'
if [ "$(grep -oE 'httpGet|exec' ~/cart.yaml | wc -l)" -ge 2 ]; then fact saved; else fact unsaved; fi
