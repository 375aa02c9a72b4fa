// kubeadm as an administrator uses it. Messages are those of kubeadm 1.34.3 and 1.18.4.

import { expect, it, onTestFinished, vi } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import { presetMinors, simulatedMinor, simulatedVersion } from '../../common/recording/kubernetes-version.ts'
import { releasesOf } from '../../workers/apimachinery/release-history.ts'
import type { ClusterOptions } from '../../workers/sdk/api.ts'

vi.setConfig({ testTimeout: 240_000 })

async function start(options: ClusterOptions) {
  const cluster = await createCluster(options)
  onTestFinished(() => cluster.close())
  const run = async (line: string): Promise<string> => {
    const { stdout, stderr } = await cluster.exec(line, { timeout: '15m' })
    return stdout + stderr
  }
  const on = (machine: string) => (line: string) => run(`ssh ${machine} '${line}'`)
  return { cluster, run, on }
}

function installation(repository: string, version = '*'): string {
  return `swapoff -a; modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1
echo "deb [trusted=yes] ${repository}" > /etc/apt/sources.list.d/kubernetes.list
apt-get update; apt-get install -y "kubelet=${version}"; sleep 5; apt-get install -y "kubeadm=${version}" "kubectl=${version}"`
}

const copyKubeconfig = 'mkdir -p ~/.kube; ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config'

it('builds a cluster from a configuration file, and joins only with the right token and hash', async () => {
  const { cluster, run, on } = await start({ topology: 'bare', nodes: 1 })
  const [control, worker] = [on('control-plane'), on('worker-1')]
  for (const machine of [control, worker])
    await machine(installation(`https://pkgs.k8s.io/core:/stable:/v${simulatedVersion}/deb/ /`))
  expect(await control('kubeadm init')).toMatch(/\[ERROR CRI\].*containerd\.sock/)
  for (const machine of [control, worker])
    await machine('apt-get install -y containerd; echo 192.168.1.10 api.example >> /etc/hosts')

  const write = (fields: string) =>
    control(
      `printf "apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\n${fields}\\n" > c.yaml; kubeadm config validate --config c.yaml`,
    )
  expect(await write('networking: {podSubnett: 10.48.0.0/16}')).toContain('unknown field "networking.podSubnett"')
  expect(await write('networking: {podSubnet: 10.48.0.0}')).toContain("couldn't parse subnet")
  expect(await write('networking: [a]')).toContain('cannot unmarshal array')
  expect(await write('featureGates: {A: true}')).toContain('featureGates is not supported')
  expect(
    await write(
      'controlPlaneEndpoint: api.example\\nnetworking: {podSubnet: 10.48.0.0/16, serviceSubnet: 10.50.0.0/16}\\napiServer: {extraArgs: [{name: service-node-port-range, value: 8000-8099}]}',
    ),
  ).toBe('ok\n')
  expect(await control('kubeadm init --config c.yaml --service-cidr 10.0.0.0/16')).toContain(
    "can not mix '--config' with arguments [service-cidr]",
  )
  expect(await control('kubeadm init --skip-phases nope')).toContain('invalid phase name: nope')
  const state = () => control('find /etc/kubernetes /var/lib -type f; crictl images -q')
  const before = await state()
  expect(await control('kubeadm init --config c.yaml --dry-run')).toContain(
    '[dryrun] Would write file "/etc/kubernetes/manifests/etcd.yaml"',
  )
  expect(await state()).toBe(before)

  const output = await control('kubeadm init --config c.yaml --skip-phases addon/coredns')
  const [, token, hash] =
    /join api\.example:6443 --token (\S+) \\\n\t--discovery-token-ca-cert-hash (\S+)\n$/.exec(output) ?? []
  await run(`echo 192.168.1.10 api.example | sudo tee -a /etc/hosts; ${copyKubeconfig}`)
  expect(await run('kubectl create service nodeport web --tcp=80; kubectl get services -A')).toMatch(
    /kubernetes +ClusterIP +10\.50\.0\.1 .*80:80\d\d\/TCP.*s\n$/s,
  )

  const join = (line: string) => worker(`kubeadm join api.example:6443 ${line}`)
  expect(await join(`--token ${token}`)).toContain('without caCertHashes can be unsafe')
  expect(await join(`--token ${token} --discovery-token-ca-cert-hash sha256:${'0'.repeat(64)}`)).toContain(
    `none of the public keys "${hash}" are pinned`,
  )
  expect(await join(`--token ${token?.slice(0, 7)}${'0'.repeat(16)} --discovery-token-ca-cert-hash ${hash}`)).toContain(
    'failed to verify JWS signature',
  )
  expect(await join(`--token ${token} --discovery-token-ca-cert-hash ${hash} --node-name renamed`)).toContain(
    'This node has joined the cluster',
  )
  expect(await run('kubectl get csr')).toMatch(new RegExp(`system:bootstrap:${token?.slice(0, 6)} .*Approved,Issued`))
  expect(await run('sleep 20; kubectl get node renamed -o jsonpath={.spec.podCIDR}')).toBe('10.48.1.0/24')
  expect(await run('kubectl -n kube-system get pods -l k8s-app=kube-proxy --no-headers | grep -c 1/1')).toBe('2\n')
  expect(
    await control(
      'kubeadm token create aaaaaa.0123456789abcdef --ttl 5s; sleep 10; kubeadm token list | grep -c aaaaaa',
    ),
  ).toMatch(/\n0\n$/)

  const restored = await start({ restore: await cluster.save() })
  expect(await restored.run('kubectl get nodes -o name')).toBe('node/control-plane\nnode/renamed\n')
})

it('replaces a control plane node, with its etcd member', async () => {
  const { run, on } = await start({ topology: 'stacked', nodes: 0 })
  const [first, third] = [on('control-plane-1'), on('control-plane-3')]
  const pki = '/etc/kubernetes/pki/etcd'
  const members = () =>
    first(`etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key member list`)
  expect(await third('echo n | kubeadm reset')).toContain('aborted reset operation')
  await third('kubeadm reset -f')
  await run('sleep 20; kubectl delete node control-plane-3')
  expect((await members()).match(/started/g)).toHaveLength(2)
  const command = `${(await first('kubeadm token create --print-join-command')).trim()} --control-plane`
  expect(await third(command)).toContain(
    'The certificates that must be shared among control plane instances are provided',
  )
  const key = (await first('kubeadm init phase upload-certs --upload-certs')).trim().slice(-64)
  expect(await third(`${command} --certificate-key ${'0'.repeat(64)}`)).toContain(
    'error decoding secret data with provided key',
  )
  expect(await third(`${command} --certificate-key ${key}`)).toContain('A new etcd member was added')
  expect((await members()).match(/, started, .*false$/gm)).toHaveLength(3)
  expect(await run('sleep 20; kubectl get node control-plane-3')).toMatch(/ Ready +control-plane /)
})

it('upgrades a preset from the previous minor release', async () => {
  const [to, from] = presetMinors
  const { run, on } = await start({ kubernetesVersion: from, nodes: 1 })
  const control = on('control-plane')
  expect(await run('kubectl version')).toMatch(
    new RegExp(`Server Version: v${from}.2\n.*always serves the API of Kubernetes ${to}`),
  )
  expect(await control(`kubeadm upgrade apply -y v${to}.2`)).toContain('higher than the kubeadm minor release')
  const install = (name: string) =>
    `sed -i s/v${from}/v${to}/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y "${name}=${to}.2-*"`
  const [newestFrom, newestTo] = [simulatedMinor - 1, simulatedMinor].map((minor) => releasesOf(minor)[0])
  expect(await control(`${install('kubeadm')}; kubeadm upgrade plan`)).toMatch(
    new RegExp(`apply ${newestFrom}.*apply ${newestTo}`, 's'),
  )
  expect(await control(`kubeadm upgrade apply -y v${to}.2`)).toContain('SUCCESS!')
  await on('worker-1')(`${install('kubeadm')}; kubeadm upgrade node; ${install('kubelet')}; systemctl restart kubelet`)
  expect(await run('sleep 20; kubectl version; kubectl get nodes')).toMatch(
    new RegExp(`Server Version: v${to}.2\n.*control-plane +Ready .*v${from}.2\nworker-1 +Ready .*v${to}.2`, 's'),
  )
})

it('uses Docker through dockershim in 1.23, and loses it in 1.24', async () => {
  const { run, on } = await start({ topology: 'bare', nodes: 0 })
  const control = on('control-plane')
  await control(
    `${installation('https://apt.kubernetes.io/ kubernetes-xenial main', '1.23.17-00')}; apt-get install -y docker.io`,
  )
  expect(await control('kubeadm init')).toContain('initialized successfully')
  expect(await run(`${copyKubeconfig}; kubectl get nodes -o wide`)).toMatch(
    /control-plane,master .*v1\.23\.17 .*docker:\/\//,
  )
  const taints = 'kubectl get node control-plane -o jsonpath={.spec.taints[*].key}'
  expect(await run(taints)).toMatch(/^node-role\.kubernetes\.io\/master node\.kubernetes/)
  expect(
    await control(
      'apt-get install -y kubelet=1.24.17-00; systemctl restart kubelet; sleep 1; journalctl -u kubelet -n 5',
    ),
  ).toContain('unknown flag: --network-plugin')
})
