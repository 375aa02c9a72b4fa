import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

let run: TestRun
const secure = 'curl -sSk https://worker-1:10250'
const pair = '/etc/kubernetes/pki/apiserver-kubelet-client'
const asApiServer = (path: string) => `ssh control-plane ${secure}${path} --cert ${pair}.crt --key ${pair}.key`
const configure = (edit: string) =>
  run.sh(`ssh worker-1 "sed -i '${edit}' /var/lib/kubelet/config.yaml; systemctl restart kubelet"; sleep 20`)

beforeAll(async () => {
  run = await TestRun.start(1)
  await run.sh(`kubectl create sa reader; kubectl create clusterrole stats --verb=get --resource=nodes/stats
    kubectl create clusterrolebinding stats --clusterrole=stats --serviceaccount=default:reader
    auth="Authorization: Bearer $(kubectl create token reader)"
    kubectl run hello --image=busybox --restart=Never -- echo hello; sleep 20`)
}, 180_000)

it.each([
  [`${secure}/pods`, /^Unauthorized$/],
  [`${secure}/pods -H 'Authorization: Bearer wrong'`, /^Unauthorized$/],
  [`${secure}/pods -H "$auth"`, 'Forbidden (user=system:serviceaccount:default:reader, verb=get, resource=nodes'],
  [`${secure}/stats/summary -H "$auth"`, '"nodeName":"worker-1"'],
  ['curl -sS https://worker-1:10250/pods', 'SSL certificate problem'],
  ['curl -sS worker-1:10250', 'HTTP request to an HTTPS server'],
  ['curl -sS worker-1:10255/pods', 'Could not connect'],
  [asApiServer('/containerLogs/default/hello/hello'), /^hello$/],
  [asApiServer('/metrics/cadvisor'), 'not supported in this simulation'],
  ['kubectl get --raw /api/v1/nodes/worker-1/proxy/logs/', 'not supported in this simulation'],
  [
    'kubectl get --raw /api/v1/nodes/worker-1/proxy/configz | jq -c ".kubeletconfig | [.maxPods, .cgroupDriver]"',
    '[110,"systemd"]',
  ],
  [
    'kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics',
    /^kubelet_running_pods [1-9].*name="InPlacePodVerticalScaling",stage=""} 1$/ms,
  ],
  ['kubectl get --raw /metrics', 'kubernetes_feature_enabled{name="CPUManagerPolicyAlphaOptions",stage="ALPHA"} 0'],
])('responds to %s', async (line, output) => {
  expect(await run.sh(line)).toMatch(output)
})

it('follows its configuration', async () => {
  await configure('s/enabled: false/enabled: true/; 1i podsPerCore: 2\\nreadOnlyPort: 10255')
  expect(await run.sh('kubectl get node worker-1 -o jsonpath={.status.capacity.pods}')).toBe('8')
  expect(await run.sh('curl -s worker-1:10255/pods')).toContain('"kind":"PodList"')
  expect(await run.sh('curl -s worker-1:10255/configz')).toBe('404 page not found')
  expect(await run.sh(`${secure}/pods`)).toContain('Forbidden (user=system:anonymous')
  await configure('s/mode: Webhook/mode: AlwaysAllow/; 1i enableDebuggingHandlers: false')
  expect(await run.sh(`${secure}/pods`)).toContain('"kind":"PodList"')
  expect(await run.sh(`${secure}/containerLogs/default/hello/hello`)).toBe('Debug endpoints are disabled.')
})
