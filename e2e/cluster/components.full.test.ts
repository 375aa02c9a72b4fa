// Components depend on their certificates, kubeconfigs and flags. Each test breaks one as an administrator would.

import { expect, it, onTestFinished, vi } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import { settle } from '../../cli/settle.ts'
import { simulatedVersion } from '../../common/recording/kubernetes-version.ts'
import { Cluster } from '../../workers/cluster/cluster.ts'
import { defaultTopology } from '../../workers/cluster/topology.ts'

vi.setConfig({ testTimeout: 120_000 })

const pki = '/etc/kubernetes/pki'
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
const serverLog = 'for c in $(crictl ps -a -q --name kube-apiserver); do crictl logs $c; done'
const restartServer = 'crictl stop $(crictl ps -q --name kube-apiserver); sleep 25'
const addFlag = (flag: string) => `sed -i "s|^    - kube-apiserver$|&\\n    - ${flag}|" ${manifest}`

async function boot() {
  const cluster = await createCluster({ nodes: 1 })
  onTestFinished(() => cluster.close())
  const run = async (line: string) => {
    const { stdout, stderr } = await cluster.exec(line, { timeout: '10m' })
    return stdout + stderr
  }
  const on = (machine: string) => (line: string) => run(`ssh ${machine} '${line}'`)
  return { run, control: on('control-plane'), worker: on('worker-1') }
}

it('logs the startup of every component', async () => {
  const { run, worker } = await boot()
  const log = (name: string) => run(`kubectl -n kube-system logs ${name}`)
  await run('sleep 10')
  expect(await log('etcd-control-plane')).toContain('ready to serve client requests')
  expect(await log('kube-apiserver-control-plane')).toContain('Serving securely on [::]:6443')
  expect(await log('kube-scheduler-control-plane')).toMatch(/successfully acquired lease/i)
  expect(await log('kube-controller-manager-control-plane')).toMatch(/successfully acquired lease/i)
  expect(await log('daemonset/kube-proxy')).toContain('Using iptables Proxier')
  expect(await worker('journalctl -u kubelet')).toMatch(/I0101 .*"Successfully registered node" node="worker-1"/)
})

it('needs the serving certificate, which kubeadm regenerates', async () => {
  const { run, control } = await boot()
  expect(await control(`rm ${pki}/apiserver.*; ${restartServer}; ${serverLog}`)).toContain(
    'apiserver.crt: no such file',
  )
  expect(await run('kubectl get nodes')).toContain('refused')
  expect(await control(`kubeadm init phase certs apiserver --dry-run; cat ${pki}/apiserver.crt`)).toContain(
    'No such file',
  )
  await control('kubeadm init phase certs apiserver; sleep 60')
  expect(await run('kubectl get --raw /readyz')).toBe('ok')
})

it('rejects expired and wrongly signed client certificates', async () => {
  const { control } = await boot()
  const whoami = 'kubectl --kubeconfig u.conf auth whoami'
  expect(await control(`kubeadm kubeconfig user --client-name dev --validity-period 5s > u.conf; ${whoami}`)).toMatch(
    /Username +dev/,
  )
  expect(await control(`sleep 6; ${whoami}`)).toContain('Unauthorized')
  expect(await control(serverLog)).toContain('certificate has expired')
  await control('openssl genrsa -out u.key; openssl req -new -key u.key -subj /CN=ops -out u.csr')
  const signedBy = (ca: string) =>
    control(
      `openssl x509 -req -in u.csr -CA ${pki}/${ca}.crt -CAkey ${pki}/${ca}.key -out u.crt; openssl verify -CAfile ${pki}/ca.crt u.crt; kubectl --kubeconfig u.conf config set-credentials dev --client-certificate u.crt --client-key u.key; ${whoami}`,
    )
  expect(await signedBy('ca')).toMatch(/u.crt: OK.*Username +ops/s)
  expect(await signedBy('etcd/ca')).toMatch(/verification failed.*Unauthorized/s)
})

it.each([
  ['/etcd-servers/s/2379/2390/', /127.0.0.1:2390.*connection refused/],
  ['s,etcd/ca.crt,ca.crt,', /certificate signed by unknown authority/],
  ['s/apiserver.key/ca.key/', /private key does not match public key/],
])('stops the API server after the edit %s', async (edit, line) => {
  const { control } = await boot()
  expect(await control(`sed -i ${edit} ${manifest}; sleep 60; ${serverLog}`)).toMatch(line)
  expect(await control('crictl ps -a --name kube-apiserver')).toContain('Exited')
})

it('applies the authorization mode and the audit policy', async () => {
  const { run, control } = await boot()
  await control(
    `echo "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata, users: [kubernetes-admin]}]}" > ${pki}/policy`,
  )
  await control(
    `${addFlag(`--audit-policy-file=${pki}/policy`)}; ${addFlag('--audit-log-path=-')}; sed -i s/Node,RBAC/Node/ ${manifest}; sleep 45`,
  )
  expect(await run('kubectl get secrets')).toContain('Forbidden')
  const events = await control(`${serverLog} 2>&1 | grep ResponseComplete`)
  expect(events).toContain('"authorization.k8s.io/decision":"forbid"')
  expect(events).not.toContain('system:node')
})

it('verifies kubelets until they have a certificate from the cluster', async () => {
  const { run, control, worker } = await boot()
  await run('kubectl run web --image nginx')
  await run('kubectl create clusterrolebinding wide --clusterrole cluster-admin --serviceaccount default:default')
  await run(
    'kubectl run metrics --image registry.k8s.io/metrics-server/metrics-server:v0.8.0 -- --cert-dir=/tmp --secure-port=4443',
  )
  expect(await run('sleep 30; kubectl logs metrics')).toMatch(/Failed to scrape node.*unknown authority/)
  await control(`${addFlag(`--kubelet-certificate-authority=${pki}/ca.crt`)}; sleep 60`)
  expect(await run('kubectl logs web')).toContain("doesn't contain any IP SANs")
  await worker('echo serverTLSBootstrap: true >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 5')
  expect(await run('kubectl logs web')).toContain('tls: internal error')
  await run('kubectl certificate approve $(kubectl get csr -o name); sleep 15')
  expect(await run('kubectl exec web -- echo ok')).toBe('ok\n')
})

it('applies or rejects kubelet flags', async () => {
  const { run, worker } = await boot()
  const start = (flag: string) =>
    worker(
      `echo KUBELET_EXTRA_ARGS=${flag} > /etc/default/kubelet; systemctl restart kubelet; sleep 5; journalctl -u kubelet -n 8`,
    )
  expect(await start('--container-runtime-endpoint=unix:///run/none.sock')).toContain('dial unix /run/none.sock')
  expect(await start('--cpu-manager-policy=statik')).toContain('must be one of: none, static')
  await start('--max-pods=7')
  expect(await run('sleep 10; kubectl get node worker-1 -o jsonpath={.status.capacity.pods}')).toBe('7')
})

it('changes nothing in a kubeadm dry run, and rejects other flags by name', async () => {
  const { run, control } = await boot()
  const state = async () => [
    await control(
      `cat /etc/kubernetes/manifests/* /etc/kubernetes/*.conf ${pki}/*.crt; ls /etc/kubernetes; crictl images`,
    ),
    await run('kubectl -n kube-system get configmaps,secrets,daemonsets -o yaml'),
  ]
  await run('sleep 20')
  const before = await state()
  for (const command of [
    `upgrade apply v${simulatedVersion}.3 -f`,
    'upgrade node',
    'token create',
    'init phase control-plane all',
  ]) {
    expect(await control(`kubeadm ${command} --dry-run && echo passed`)).toMatch(/\[dryrun\].*passed\n$/s)
    expect(await control(`kubeadm ${command} --nope`)).toContain('unknown flag: --nope')
    expect(await control(`kubeadm ${command} --config a`)).toMatch(
      /--config is not supported|unable to read config from "a"/,
    )
  }
  expect(await state()).toEqual(before)
})

it('boots a served cluster in any year', async () => {
  const cluster = new Cluster({ seed: 1, topology: defaultTopology(), settle, clockOffsetMs: 20 * 365 * 86_400_000 })
  cluster.powerOn()
  await cluster.simulation.run(60_000)
  expect(cluster.booted).toBe(true)
})
