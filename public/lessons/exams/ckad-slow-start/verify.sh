container() { holds deployment/pricing ".spec.template.spec.containers[0] | $1"; }
# pod_has PROBE FILTER: a pod runs with the template's probe, and its container's status passes the filter.
pod_has() {
  local probe=$(k get deployment pricing -o json | jq -c ".spec.template.spec.containers[0].$1")
  holds pods "any(.items[]; .metadata.labels.app == \"pricing\" and .spec.containers[0].$1 == $probe and (.status.containerStatuses[0] | $2))"
}

container '.startupProbe | ((.initialDelaySeconds // 0) + .periodSeconds * .failureThreshold) as $time | $time >= 90 and $time <= 120' && pod_has startupProbe '.started and .restartCount == 0'
check 'The pod starts under a probe that allows 90 to 120 seconds' '시작 시간을 90~120초 허용하는 프로브로 파드가 시작됩니다' 1
container '.startupProbe != null and all(.startupProbe, .readinessProbe; (.initialDelaySeconds // 0) <= 25 and .periodSeconds <= 30)'
check 'The new probes do not delay a pod that starts sooner' '새 프로브가 더 빨리 시작한 파드를 지연시키지 않습니다' 1
container '.readinessProbe | .httpGet.path == "/healthz" and .periodSeconds == 4 and .failureThreshold == 2' && pod_has readinessProbe .ready
check 'The pod passes a probe that would take it out of the Service' '실패하면 서비스에서 제외되는 프로브를 파드가 통과합니다' 2
rolled_out pricing && inside billing curl -fsm 2 pricing
check 'The Service answers after the rollout' '롤아웃이 끝난 뒤 서비스가 응답합니다' 3
container '.livenessProbe | .periodSeconds == 3 and .failureThreshold == 2 and (.initialDelaySeconds // 0) == 0' && kept deployment/pricing '.spec.template.spec.containers[0].livenessProbe'
check 'The existing probe is unchanged' '기존 프로브가 그대로입니다' 0
container 'any(.env[]; .value == "25")' && kept deployment/pricing '.spec.template.spec.containers[0].env | sort_by(.name)'
check 'The environment variables are unchanged' '환경 변수가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras service/pricing
