// A kubelet restarted with a misconfiguration exits immediately, with the error messages of kubelet 1.34.

import { expect, it } from 'vitest'
import { settle } from '#cli/settle.ts'
import { rootCertificate } from '../../cluster/root-certificate.ts'
import { installService } from '../../os/systemd/install-service.ts'
import { Simulation } from '../../simulation/simulation.ts'
import { kubelet } from './main.ts'

const configFile = '/var/lib/kubelet/config.yaml'
const config = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  x509:
    clientCAFile: /ca.crt
`
const kubeconfig = `apiVersion: v1
kind: Config
clusters: [{name: a, cluster: {server: "https://192.0.2.1:6443"}}]
contexts: [{name: a, context: {cluster: a, user: a}}]
current-context: a
users: [{name: a, user: {token: x}}]
`
const flags = [`--config=${configFile}`, '--bootstrap-kubeconfig=/bootstrap.conf', '--kubeconfig=/kubelet.conf']

async function start(args: readonly string[], files: Readonly<Record<string, string>> = {}, hasRuntime = true) {
  const simulation = new Simulation({ seed: 1, settle })
  const spec = { name: 'vm', address: '192.0.2.10', cpuMillis: 4000, memoryBytes: 8e9, diskBytes: 2 ** 30 }
  const idle = new Map([['containerd', async (host: Parameters<typeof kubelet>[0]) => host.signal().wait()]])
  const machine = simulation.addMachine(spec, idle)
  if (hasRuntime) installService(machine, { name: 'containerd', executable: 'containerd', args: [], restartMs: 1 })
  const all = { [configFile]: config, '/ca.crt': rootCertificate, '/kubelet.conf': kubeconfig, ...files }
  for (const [path, text] of Object.entries(all)) if (text !== '') machine.disk.install(path, text)
  machine.powerOn()
  await simulation.run(1000)
  let [said, code] = ['', undefined as number | undefined]
  const print = (text: string) => {
    said += text
  }
  machine.start('kubelet', kubelet, { args, stdout: print, stderr: print }).onExit((status) => {
    code = status.code
  })
  await simulation.run(1100)
  const [, problem = said] = /^E0101 [\d:.]+ +\d+ run\.go:72\] "command failed" err=(".*")\n$/.exec(said) ?? []
  return { code, problem: problem.startsWith('"') ? JSON.parse(problem) : problem }
}

it('keeps running with a valid configuration', async () => {
  expect((await start(flags)).code).toBeUndefined()
})

it.each([
  ['an unknown flag', ['--network-plugin=cni'], {}, 'failed to parse kubelet flag: unknown flag: --network-plugin'],
  ['a word that is no flag', ['--node-ip=1.2.3.4', 'max-pods=3'], {}, 'unknown command max-pods=3'],
  [
    'no configuration',
    [],
    { [configFile]: '' },
    `failed to load kubelet config file, path: ${configFile}, error: failed to load Kubelet config file ${configFile}, error failed to read kubelet config file "${configFile}", error: open ${configFile}: no such file or directory`,
  ],
  [
    'a configuration of another kind',
    [],
    { [configFile]: config.replace('Configuration', 'Configuratio') },
    `failed to load kubelet config file, path: ${configFile}, error: failed to load Kubelet config file ${configFile}, error failed to decode: no kind "KubeletConfiguratio" is registered for version "kubelet.config.k8s.io/v1beta1" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
  ],
  [
    'a number that is a text',
    [],
    { [configFile]: `${config}maxPods: hallo\n` },
    `failed to load kubelet config file, path: ${configFile}, error: failed to load Kubelet config file ${configFile}, error failed to decode: json: cannot unmarshal string into Go struct field KubeletConfiguration.maxPods of type int32`,
  ],
  [
    'no certificate of the authority',
    [],
    { '/ca.crt': '' },
    'failed to construct kubelet dependencies: unable to load client CA file /ca.crt: open /ca.crt: no such file or directory',
  ],
  [
    'no kubeconfig',
    [],
    { '/kubelet.conf': '' },
    'failed to run Kubelet: unable to load bootstrap kubeconfig: stat /bootstrap.conf: no such file or directory',
  ],
  [
    'a kubeconfig without a cluster',
    [],
    { '/kubelet.conf': 'apiVersion: v1\nkind: Config\nclusters: []\n' },
    'failed to run Kubelet: invalid kubeconfig: invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
  ],
])('exits with %s', async (_, more, files, problem) => {
  expect(await start([...flags, ...more], files)).toEqual({ code: 1, problem })
})

it.each([
  ['syncFrequency: soon', 'time: invalid duration "soon"'],
  ['syncFrequency: "10"', 'time: missing unit in duration "10"'],
  ['readOnlyPort: "1"', 'KubeletConfiguration.readOnlyPort of type int32'],
  ['readOnlyPort: 70000', 'readOnlyPort (--read-only-port) 70000 must be between 0 and 65535'],
  ['featureGates: {NoSuchGate: true}', 'unrecognized feature gate: NoSuchGate'],
  ['featureGates: {MemoryQoS: maybe}', 'invalid value of MemoryQoS=maybe'],
  ['cpuManagerPolicy: statik', 'must be one of: none, static'],
  ['shutdownGracePeriodCriticalPods: 10s', 'must not be greater than shutdownGracePeriod'],
  ['tlsCipherSuites: [TLS_BOGUS]', "Cipher suite TLS_BOGUS not supported or doesn't exist"],
  ['tlsMinVersion: TLS1.2', 'unknown tls version "TLS1.2"'],
  [
    'imageGCHighThresholdPercent: 50',
    '80 must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) 50',
  ],
  ['imageGCHighThresholdPercent: 101', '101 must be between 0 and 100'],
  ['maxParallelImagePulls: 5\nserializeImagePulls: true', 'maxParallelImagePulls cannot be larger than 1'],
  ['cpuManagerPolicy: static', 'unable to determine reserved CPU resources for static policy'],
  ['authorization: {mode: RBAC}', 'unknown authorization mode RBAC'],
])('rejects the field %s', async (line, problem) => {
  expect(await start(flags, { [configFile]: config + line })).toEqual({
    code: 1,
    problem: expect.stringContaining(problem),
  })
})

it.each([
  ['podPidsLimit: 4096', 'Field podPidsLimit'],
  ['shutdownGracePeriod: 30s', 'Field shutdownGracePeriod'],
  ['memorySwap: {swapBehavior: LimitedSwap}', 'Field memorySwap'],
  ['cpuManagerPolicy: static\nreservedSystemCPUs: "0"', 'Field cpuManagerPolicy'],
  ['cpuManagerPolicy: static\nkubeReserved: {cpu: 100m}', 'Field cpuManagerPolicy'],
  ['maxParallelImagePulls: 5', 'Field maxParallelImagePulls'],
  ['tlsCipherSuites: [TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305, TLS_RSA_WITH_AES_256_GCM_SHA384]', 'Field tlsCipherSuites'],
  ['tlsMinVersion: VersionTLS13', 'Field tlsMinVersion'],
  ['topologyManagerPolicy: best-effort', 'Field topologyManagerPolicy'],
  ['featureGates: {ImageMaximumGCAge: true}', 'Feature gate ImageMaximumGCAge=true'],
  ['featureGates: {NodeSwap: true}', 'Feature gate NodeSwap=true'],
])('runs with the field %s, and reports it', async (line, feature) => {
  expect(await start(flags, { [configFile]: config + line })).toEqual({
    code: undefined,
    problem: expect.stringContaining(`${feature} has no effect in this simulation`),
  })
})

it('validates flags together with the fields', async () => {
  const files = { [configFile]: `${config}cpuManagerPolicy: static` }
  expect((await start([...flags, '--reserved-cpus=0'], files)).code).toBeUndefined()
  expect((await start([...flags, '--tls-min-version=1.2'])).problem).toContain('unknown tls version')
})

it('accepts the zero values that kubeadm writes, and warns of fields without effect', async () => {
  const fields = `shutdownGracePeriod: 0s
crashLoopBackOff: {}
port: 10250
featureGates: {SidecarContainers: true, MemoryQoS: false}
eventRecordQPS: 5
maxPod: 3`
  const { code, problem } = await start([...flags, '--feature-gates=SidecarContainers=true'], {
    [configFile]: config + fields,
  })
  expect(code).toBeUndefined()
  expect(problem.match(/Field \w+ has no effect|unknown field \S+/g)).toEqual([
    'Field eventRecordQPS has no effect',
    'unknown field "maxPod"',
  ])
})

it('exits if no container runtime is running', async () => {
  const { code, problem } = await start(flags, {}, false)
  expect(problem).toMatch(/^failed to run Kubelet: validate service connection: .*connect: no such file or directory"$/)
  expect(code).toBe(1)
})
