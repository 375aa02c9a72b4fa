// What changed in 1.35 and 1.36. The expected values are from upstream's sources and tests.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'
import { topologyOf } from './topology.ts'

const create = (apiVersion: string, kind: string, name: string, spec: string): string =>
  `echo '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | sed '1i ---' | kubectl create -f -`
const balancer = (range: string): string =>
  create('v1', 'Service', 'lb', `type: LoadBalancer, ports: [{port: 80}], loadBalancerSourceRanges: ["${range}"]`)
const external = (ip: string): string => create('v1', 'Service', 'ip', `ports: [{port: 80}], externalIPs: ["${ip}"]`)
const withRule = (action: string): string =>
  `{name: a, image: nginx, restartPolicy: Never, restartPolicyRules: [{action: ${action}, exitCodes: {operator: In, values: [1]}}]}`
const pod = (spec: string): string => `${create('v1', 'Pod', 'web', spec)} --dry-run=server`
const job = 'template: {spec: {restartPolicy: Never, containers: [{name: a, image: nginx}]}}'
const gatewayApi = (version: string): string =>
  `curl -sL https://github.com/kubernetes-sigs/gateway-api/releases/download/v${version}/standard-install.yaml`

type Case = [line: string, output: string, exitCode: number]

/** Each line's exit code differs from that of release 0.7.0. */
const changed: readonly Case[] = [
  [balancer('192.168.1.5/24'), 'must not have bits set beyond the prefix length', 1],
  [external('::ffff:192.0.2.9'), 'must not be an IPv4-mapped IPv6 address', 1],
  [pod(`containers: [${withRule('Retry')}]`), 'supported values: "Restart", "RestartAllContainers"', 1],
  [
    create('batch/v1', 'CronJob', 'a', `schedule: "@daily", timeZone: utc, jobTemplate: {spec: {${job}}}`),
    'unknown time zone utc',
    1,
  ],
  [
    `${create('batch/v1', 'Job', 'a', `suspend: true, ${job}`)}; kubectl set resources job a --requests=cpu=1m`,
    'updated',
    0,
  ],
  ['ssh control-plane kubeadm config images list --kubernetes-version 1.36.2 | grep etcd:3.6.8-0', 'etcd', 0],
  [`${gatewayApi('1.6.0')} | kubectl create --dry-run=server -f - | grep -c created | grep 10`, '10', 0],
]

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 120_000)

it.each<Case>([
  ...changed,
  [balancer('010.0.0.0/8'), 'must not have leading 0s in IP or prefix length', 1],
  [balancer('2001:0db8::/64'), 'created', 0],
  [external('010.1.2.3'), 'must not have leading 0s', 1],
  [external('192.0.2.9'), 'spec.externalIPs is deprecated and may no longer be implemented in some clusters', 0],
  [pod(`containers: [${withRule('RestartAllContainers')}]`), '(RestartAllContainers) has no effect', 0],
  [
    pod(`initContainers: [${withRule('Restart')}], containers: [{name: b, image: b}]`),
    'restartPolicy has no effect',
    0,
  ],
  [
    pod(
      'containers: [{name: a, image: a}], volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: a, path: a}]}}, {serviceAccountToken: {path: a/b}}]}}]',
    ),
    'volume "v" (Projected): overlapping paths: "a/b" (ServiceAccountToken) with "a" (Secret "s")',
    0,
  ],
  [
    create('batch/v1', 'CronJob', 'b', `schedule: "@daily", timeZone: US/Pacific, jobTemplate: {spec: {${job}}}`),
    'created',
    0,
  ],
  [`${gatewayApi('1.5.0')} | grep -c '^kind:'`, '8', 0],
])('case %#: %s', async (line, output, exitCode) => {
  expect(await run.sh(line)).toContain(output)
  expect(run.api.inputs.at(-1)?.result).toBe(exitCode)
})

it('changes the resources of a Job that has run only while it is suspended, and never its image', async () => {
  const resize = 'kubectl set resources job b --requests=cpu=1m'
  expect(await run.sh(`${create('batch/v1', 'Job', 'b', job)}; sleep 10; ${resize}`)).toContain('immutable')
  expect(await run.sh(`kubectl patch job b -p '{"spec":{"suspend":true}}'; sleep 10; ${resize}`)).toContain('updated')
  expect(await run.sh('kubectl set image job/b a=httpd')).toMatch(/spec\.template\.spec: Invalid value: .*immutable/)
})

it('needs the verb create for a session that starts with GET', async () => {
  await run.sh('kubectl create role r --verb=get --resource=pods/exec; kubectl create rolebinding r --role=r --user=u')
  expect(await run.sh('kubectl --as u get --raw /api/v1/namespaces/default/pods/a/exec')).toContain(
    'cannot create resource "pods/exec"',
  )
})

it('logs the deprecation of IPVS', async () => {
  const output =
    await run.sh(`kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: .*/mode: ipvs/' | kubectl replace -f -
kubectl -n kube-system rollout restart ds kube-proxy; sleep 30; kubectl -n kube-system logs ds/kube-proxy`)
  expect(output).toContain('The ipvs proxier has been deprecated')
})

it('lets the objects be updated that 0.7.0 accepted', async () => {
  const inputs = changed.map(([line], i) => ({ type: 'exec', line, atMs: 40_000 + 3000 * i }))
  const old = await TestRun.open({
    version: 2,
    seed: 1,
    topology: topologyOf(0),
    inputs,
    untilMs: 65_000,
    releases: [[0, '0.7.0']],
  })
  const restored = await TestRun.restore(await old.api.recording())
  expect(await restored.sh('kubectl set selector service lb a=b')).toContain('updated')
  expect(await restored.sh(balancer('192.168.1.5/24'))).toContain('must not have bits set')
}, 120_000)
