// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these strings are shell code.
// The shell functions that a lesson's hidden scripts can call. docs/authoring.md describes them. Each is one line, because a prelude
// shares the first line of its script. They call only the private ones, so a lesson can replace any of the others.
import { shellQuote } from '../../common/lesson/shell-quote.ts'
import { binary } from '../os/fs/executable.ts'
import { conditionMarker } from '../well-known/condition-marker.ts'

const directory = '/var/tmp/.lesson'
const [program, objects, files] = ['grade', 'objects.json', 'files'].map((name) => `${directory}/${name}`)

/** The types of which a snapshot is taken, apart from custom resources. */
export const recordedTypes: string =
  'namespaces,nodes,pods,deployments,statefulsets,daemonsets,jobs,cronjobs,services,ingresses,networkpolicies,configmaps,secrets,' +
  'serviceaccounts,resourcequotas,limitranges,pv,pvc,storageclasses,priorityclasses,pdb,hpa,crds,' +
  'roles,rolebindings,clusterroles,clusterrolebindings'

const networkObjects = 'kubectl get networkpolicies,pods,namespaces,nodes -A -o json'
const accessObjects = 'kubectl get roles,rolebindings,clusterroles,clusterrolebindings -A -o json'
const resourceTypes = '"$(kubectl api-resources -o name 2> /dev/null)"'
const checksums = 'find "$@" -type f -exec sha256sum {} + | sort'

/** The body of each function. Hand-ins record it, so changing one that a set-up calls keeps earlier hand-ins from verifying. */
const helpers: Readonly<Record<string, string>> = {
  _k: 'kubectl ${NS:+-n "$NS"} "$@"',
  _grade: `[ -x ${program} ] || { mkdir -p ${directory}; printf '%s\\n' ${shellQuote(binary('lesson-grade').replace('\n', ''))} > ${program}; chmod +x ${program}; }; ${program} "$@"`,
  _add_deployment: `printf '%s\\n' 'apiVersion: apps/v1' 'kind: Deployment' "metadata: {name: $1}" "spec: {replicas: $2, selector: {matchLabels: {$4}}, template: {metadata: {labels: {$4}}, spec: {$3}}}" | _k apply -f -`,

  k: '_k "$@"',
  add_deployment: '_add_deployment "$1" "$2" "terminationGracePeriodSeconds: 1, $3" "${4:-app: $1}"',
  add_app: `_add_deployment "$1" "$2" "containers: [{name: app, image: 'example/shop:1', ports: [{name: http, containerPort: 8080}]}]\${3:+, $3}" "app: $1" && _k expose deployment "$1" --port=80 --target-port=8080`,
  add_echo:
    'local NS=${2:-$NS}; _k create deployment "$1" --image=hashicorp/http-echo --port=5678 -- /http-echo -text="$1" && _k expose deployment "$1" --port=80 --target-port=5678',
  add_client: 'local NS=${3:-$NS}; _k run "$1" --image=busybox --labels="${2:-app=$1}" -- sleep infinity',
  await_deployments: '_k wait deployments "${@:---all}" --for=condition=Available --timeout=3m',

  field: '_k get "$1" -o jsonpath="{$2}"',
  holds: '[ "$(_k get "$1" -o json | _grade normalize | jq "$2")" = true ]',
  has_schedule: '_k get cronjob "$1" -o json | _grade has-schedule "$2"',
  survives_rollout: `[ "$(_k get service "$1" -o json | jq '.spec.selector // {} | length > 0 and (has("pod-template-hash") or has("controller-revision-hash") | not)')" = true ]`,
  answer: 'xargs < "/opt/answers/$1"',
  inside: '_k exec "deploy/$1" -- "${@:2}"',
  responds: `curl -fsm 2 "$(_k get service "$1" -o jsonpath='{.spec.clusterIP}')"`,
  serving: `_k get endpointslices -l "kubernetes.io/service-name=$1" -o jsonpath='{range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{"\\n"}{end}' | sort`,
  available: `local name; for name in "$@"; do [[ $(_k get deployment "$name" -o jsonpath='{.status.availableReplicas}') = [1-9]* ]] || return 1; done`,
  rolled_out: `[ "$(_k get deployment "$1" -o json | jq "\${2:-.spec.replicas}"' as $n | .metadata.generation == .status.observedGeneration and [.spec.replicas, (.status | .replicas, .updatedReplicas, .availableReplicas)] == [$n, $n, $n, $n]')" = true ]`,
  routed_paths: `_k get "$1" -o json | jq -r '[(.items // [.])[].spec.rules[]? | .http.paths[]?.path, .matches[]?.path.value | strings | sub("[^-/A-Za-z0-9_.].*"; "") | select(startswith("/"))] | unique[]'`,
  node_ready: `[ "$(kubectl get node "$1" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')" = True ]`,
  nodes_of: `_k get pods -l "app=$1" -o json | jq -r '.items[] | select(.status.phase == "Running" and .metadata.deletionTimestamp == null) | .spec.nodeName' | sort | xargs`,

  unchanged: `local name code=0; for name in "$@"; do { _k get "$name" -o json && { [ -f ${objects} ] || _k get replicasets -o json; }; } | _grade unchanged ${objects} "$name" || code=1; done; return $code`,
  kept: `[ "$(_k get "$1" -o json | _grade states ${objects} | jq "map([$2]) | .[0] == .[1]")" = true ]`,
  same_pods: `{ _k get "$1" -o json && _k get pods -o json; } | _grade same-pods ${objects}`,
  same_files: `[ ! -f ${files} ] || [ "$(${checksums})" = "$(for path in "$@"; do grep -E "  \${path%/}(/|$)" ${files}; done | sort)" ]`,
  same_bytes: `_k get "$1" -o json | jq -e --arg key "$2" --arg bytes "$(base64 -w0 "$3")" '[if .kind == "Secret" then .data else (.data // {} | map_values(@base64)) + .binaryData end | to_entries[] | select($key == "*" or .key == $key) | .value] | index($bytes)' > /dev/null`,
  may_only: `${accessObjects} | _grade may-only ${resourceTypes} "$@"`,
  same_permissions: `${accessObjects} | _grade same-permissions ${resourceTypes} ${objects} "$@"`,
  allows: `${networkObjects} | _grade allows "$@"`,
  allows_only: `${networkObjects} | _grade allows-only "$@"`,
  report_extras:
    '{ { kubectl get nodes -o json && _k get "$@" --ignore-not-found -o json; } | _grade extras; } 2> /dev/null || true',
  extra_setting: `[ $? != 0 ] || printf '\\n${conditionMarker}side-effect\\textra\\t%s\\t%s\\t%s\\n' "$1" "$2" "\${3:-$2}"`,
  layers_lack: `local copy=${directory}/image blob count=0 code=0; rm -rf $copy; mkdir -p $copy; tar -xf "$1" -C $copy || code=1; for blob in $(find $copy -type f); do tar -tf "$blob" &> /dev/null || continue; count=$((count + 1)); if { tar -tf "$blob"; tar -xOf "$blob"; } | grep -aqF -e "$2"; then code=1; fi; done; rm -rf $copy; [ $count -gt 0 ] && return $code`,
}

export const helperNames: readonly string[] = Object.keys(helpers).filter((name) => !name.startsWith('_'))

/** Whether a script has `name` in the place of a command, and no function of that name. */
function calls(script: string, name: string): boolean {
  if (!script.includes(name)) return false
  const isCalled = new RegExp(
    `(^|[;&|(!{\`)]|\\b(if|then|else|elif|while|until|do)|\\b\\w+=\\S*)\\s*${name}(\\s|[;)]|$)`,
    'm',
  )
  const isDefined = new RegExp(`^\\s*(function\\s+${name}\\b|${name}\\s*\\(\\))`, 'm')
  return isCalled.test(script) && !isDefined.test(script)
}

/** The definitions that a script needs. A program of the same name on the machine wins. */
export function helperDefinitions(script: string): string[] {
  return Object.entries(helpers)
    .filter(([name]) => calls(script, name))
    .flatMap(([name, body]) => [
      ...helperDefinitions(body.match(/\b_[a-z_]+/g)?.join('\n') ?? ''),
      name.startsWith('_') ? `${name}() { ${body}; }` : `command -v ${name} > /dev/null || ${name}() { ${body}; }`,
    ])
    .filter((definition, index, all) => all.indexOf(definition) === index)
}

/** The script that records what a check compares with. Undefined if the check compares nothing. It keeps the last snapshot while the API server is down. */
export function snapshotScript(check: string): string | undefined {
  const get = 'kubectl get -A -o json --request-timeout=2s'
  const lines = [
    ['unchanged', 'kept', 'same_pods', 'same_permissions'].some((name) => calls(check, name)) &&
      `{ ${get} ${recordedTypes} && for type in $(kubectl get crds -o name); do ${get} "\${type#*/}"; done; } | _grade snapshot ${objects}`,
    calls(check, 'same_files') && `mkdir -p ${directory}; set -- /opt /srv ~; ${checksums} | grep -v '/[.]' > ${files}`,
  ].filter(Boolean)
  return lines.length > 0 ? `${lines.join('\n')}\ntrue` : undefined
}
