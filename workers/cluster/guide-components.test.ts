// Configuration of the API server and the kubelet, as the administration pages of kubernetes.io do it. All tests share one cluster.
import { afterAll, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'

const cluster = await createCluster({ nodes: 1 })
afterAll(() => cluster.close())

async function sh(script: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(script)
  return stdout + stderr
}
const write = (machine: string, path: string, content: object) =>
  sh(`ssh ${machine} 'cat > ${path}' <<'END'\n${JSON.stringify(content)}\nEND`)
const pki = '/etc/kubernetes/pki'
const apiVersion = 'apiserver.config.k8s.io/v1'
const addFlags = (...flags: string[]) =>
  sh(String.raw`ssh control-plane 'sed -i "s|^    - kube-apiserver$|&${flags.map((flag) => String.raw`\n    - ${flag}`).join('')}|" \
    /etc/kubernetes/manifests/kube-apiserver.yaml'; sleep 60`)

it('schedules and admits by an extended resource, until it is removed', async () => {
  const patch = (op: string) =>
    sh(`kubectl patch node worker-1 --subresource=status --type=json >/dev/null \
      -p '[{"op":"${op}","path":"/status/capacity/example.com~1dongle","value":"2"}]'
      sleep 11; kubectl get node worker-1 -o jsonpath='{.status.allocatable}'`)
  const run = (name: string, more = {}) => {
    const containers = [{ name, image: 'nginx', resources: { limits: { 'example.com/dongle': 2 } } }]
    return sh(
      `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec: { containers, ...more } })}'; sleep 15`,
    )
  }
  expect(await patch('add')).toContain('"example.com/dongle":"2"')
  await run('first')
  await run('second', { nodeName: 'worker-1' })
  expect(await sh('kubectl get pods')).toMatch(/first .* Running .*\nsecond .* OutOfexample.com\/dongle /)
  expect(await patch('remove')).not.toContain('dongle')
})

it('encrypts Secrets when they are rewritten, and cannot read them without the key', async () => {
  const configure = (...providers: object[]) =>
    write('control-plane', `${pki}/enc.yaml`, {
      apiVersion,
      kind: 'EncryptionConfiguration',
      resources: [{ resources: ['secrets'], providers }],
    })
  const aescbc = { aescbc: { keys: [{ name: 'key1', secret: btoa('k'.repeat(32)) }] } }
  const stored = () =>
    sh(`ssh control-plane etcdctl --cacert ${pki}/etcd/ca.crt --cert ${pki}/etcd/server.crt --key ${pki}/etcd/server.key \
      get /registry/secrets/default/pin --print-value-only`)
  const rewrite = 'kubectl get secrets -A -o json | kubectl replace -f -'
  await sh('kubectl create secret generic pin --from-literal=k=1234')
  await configure(aescbc, { identity: {} })
  await addFlags(`--encryption-provider-config=${pki}/enc.yaml`, '--encryption-provider-config-automatic-reload')
  expect(await stored()).toContain(btoa('1234'))
  await sh(rewrite)
  expect(await stored()).toMatch(/^k8s:enc:aescbc:v1:key1:\[simulated, not real cryptography\][\w+/=]+\n$/)
  expect(await sh('kubectl get secret pin -o jsonpath={.data.k}')).toBe(btoa('1234'))

  await configure({ identity: {} })
  expect(await sh('sleep 61; kubectl get secrets')).toContain('unable to transform key "/registry/secrets/default/pin"')
  await configure({ identity: {} }, aescbc)
  await sh(`sleep 61; ${rewrite}`)
  expect(await stored()).toContain(btoa('1234'))
})

it('configures admission plugins from a file', async () => {
  const clusters = [{ name: 'c', cluster: { server: 'https://localhost:1234/check' } }]
  await write('control-plane', `${pki}/hook.conf`, { clusters })
  await write('control-plane', `${pki}/images.yaml`, {
    imagePolicy: { kubeConfigFile: `${pki}/hook.conf`, defaultAllow: true },
  })
  const podSecurity = {
    apiVersion: 'pod-security.admission.config.k8s.io/v1',
    kind: 'PodSecurityConfiguration',
    defaults: { enforce: 'baseline', warn: 'restricted' },
    exemptions: { namespaces: ['kube-system'] },
  }
  const limits = [{ type: 'Namespace', qps: 1, burst: 2 }]
  await write('control-plane', `${pki}/admission.yaml`, {
    apiVersion,
    kind: 'AdmissionConfiguration',
    plugins: [
      { name: 'PodSecurity', configuration: podSecurity },
      { name: 'ImagePolicyWebhook', path: 'images.yaml' },
      {
        name: 'EventRateLimit',
        configuration: { apiVersion: 'eventratelimit.admission.k8s.io/v1alpha1', kind: 'Configuration', limits },
      },
    ],
  })
  await addFlags(
    `--admission-control-config-file=${pki}/admission.yaml`,
    '--enable-admission-plugins=ImagePolicyWebhook,PodNodeSelector,EventRateLimit,DenyServiceExternalIPs',
  )
  const run = 'kubectl run p --image=nginx --dry-run=server'
  expect(await sh(`${run} --privileged`)).toContain('forbidden: violates PodSecurity "baseline:latest"')
  expect(await sh(`${run} --privileged -n kube-system`)).toBe('pod/p created (server dry run)\n')
  await sh('kubectl annotate namespace default scheduler.alpha.kubernetes.io/node-selector=disk=ssd')
  const admitted = await sh(`${run} -o yaml`)
  for (const text of ['would violate PodSecurity "restricted:latest"', 'failed-open: "true"', 'disk: ssd'])
    expect(admitted).toContain(text)
  expect(await sh('kubectl expose pod first --port=80 --external-ip=192.0.2.1')).toContain(
    'Use of external IPs is denied',
  )
  const event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { generateName: 'e' },
    involvedObject: { namespace: 'kube-public' },
  }
  const events = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [event, event, event] })
  expect(await sh(`echo '${events}' | kubectl create -n kube-public -f -`)).toMatch(
    /^(event.* created\n){2}.*limit reached on type Namespace for key kube-public/,
  )
})

it('runs static pods, and only those, in a kubelet without a kubeconfig', async () => {
  const config = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    staticPodPath: '/srv/pods',
  }
  await sh('ssh worker-1 "systemctl stop kubelet; mkdir -p /srv/pods"')
  await write('worker-1', '/srv/alone.yaml', config)
  expect(await sh('ssh worker-1 kubelet --config /srv/alone.yaml')).toContain('cannot use webhook authentication')
  const open = { authentication: { webhook: { enabled: false } }, authorization: { mode: 'AlwaysAllow' } }
  await write('worker-1', '/srv/alone.yaml', {
    ...config,
    ...open,
    enableServer: false,
    address: '127.0.0.1',
    readOnlyPort: 10255,
  })
  const spec = { containers: [{ name: 'web', image: 'nginx' }] }
  await write('worker-1', '/srv/pods/web.yaml', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec })
  const output = await sh(`ssh worker-1 'timeout 60 kubelet --config /srv/alone.yaml & sleep 59; crictl ps; ss -ltn
    curl -s $(curl -s localhost:10255/pods | jq -r ".items[].status.podIP")'`)
  expect(output).toContain('Welcome to nginx')
  expect(output).toContain('127.0.0.1:10255')
  expect(output).not.toContain(':10250')
  expect(output).toContain('standalone mode')
  expect(output).toMatch(/Running +web /)
  expect(output).not.toMatch(/Running +first /)
})
