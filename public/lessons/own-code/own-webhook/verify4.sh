verdict() {
  case $(kubectl run lesson-check --dry-run=server --request-timeout=2s "$@" 2>&1) in
    *'lesson-check created'*) echo created ;;
    *'denied the request'*) echo denied ;;
    *'failed calling webhook'*) echo 'failed calling webhook' ;;
    *) echo error ;;
  esac
}
expect_pod() { test_case "kubectl run ${*:2}" "$1" "$(verdict "${@:2}")"; }
holds validatingwebhookconfiguration/versions 'all(.webhooks[]; .failurePolicy == "Fail")'
check 'No answer still counts as a refusal' '응답이 없으면 여전히 거부로 처리합니다' 0
expect_pod created -n policy --labels=app=webhook --image=node
check 'The pods of the webhook are exempt from the rule' '웹훅의 파드는 규칙에서 제외됩니다'
NS=policy available webhook && running=yes && expect_pod created --image=redis:7 && expect_pod denied --image=redis
check 'The webhook runs, and enforces the rule in default' '웹훅이 실행되어 default에 규칙을 적용합니다'
if [ -n "$running" ]; then fact labeled "$(verdict --labels=app=webhook --image=redis)"; fi
