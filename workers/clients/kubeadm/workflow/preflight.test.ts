// Expected lines are the output of `kubeadm init phase preflight` 1.34.3.
import { expect, it } from 'vitest'
import { shellMachine } from '#workers/os/shell/testing/shell-machine.ts'
import type { Http } from '#workers/protocols/http.ts'
import type { Program } from '#workers/simulation/host.ts'
import { kubeadm } from '../main.ts'

const listen: Program = async (host) => {
  host.network.listen<Http>('http', Number(host.args[0]), () => {})
  await host.signal().wait()
}

const preflight = 'kubeadm init phase preflight'
const externalEtcd = `echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration,
  etcd: {external: {endpoints: ["https://127.0.0.1:2379"], caFile: /etc/a, certFile: /etc/b, keyFile: /etc/c}}}' > c.yaml`
const etcdData = 'mkdir -p /var/lib/etcd/member'

async function linesOf(script: string): Promise<string[]> {
  const { stderr } = await shellMachine('debian', { kubeadm, listen }).runScript('bash', script)
  return stderr.split('\n').map((line) => line.trim())
}

it('lists the problems of an unprepared machine, and fails', async () => {
  expect(await linesOf(preflight)).toEqual(
    expect.arrayContaining([
      '[WARNING Hostname]: hostname "laptop" could not be reached',
      '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2',
      '[preflight] Some fatal errors occurred:',
      "[ERROR KubeletVersion]: couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH",
      '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`',
      'error: error execution phase preflight: preflight checks failed',
    ]),
  )
})

it.each([
  [`sudo -u user ${preflight}`, '[ERROR IsPrivilegedUser]: user is not running as root'],
  [
    `mkdir -p /proc/sys/net/ipv4; echo 0 > /proc/sys/net/ipv4/ip_forward; ${preflight}`,
    '[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1',
  ],
  [`listen 6443 & sleep 1; ${preflight}`, '[ERROR Port-6443]: Port 6443 is in use'],
  [`listen 10259 & sleep 1; ${preflight}`, '[ERROR Port-10259]: Port 10259 is in use'],
  [
    `mkdir -p /etc/kubernetes/manifests; touch /etc/kubernetes/manifests/etcd.yaml; ${preflight}`,
    '[ERROR FileAvailable--etc-kubernetes-manifests-etcd.yaml]: /etc/kubernetes/manifests/etcd.yaml already exists',
  ],
  [`${etcdData}; ${preflight}`, '[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty'],
  [`${externalEtcd}; ${preflight} --config c.yaml`, "[ERROR ExternalEtcdClientCertificates]: /etc/b doesn't exist"],
  [
    `${preflight} --ignore-preflight-errors=numcpu`,
    '[WARNING NumCPU]: the number of available CPUs 1 is less than the required 2',
  ],
  [
    `${preflight} --ignore-preflight-errors=all,NumCPU`,
    `ignore-preflight-errors: Invalid value: "all,numcpu": don't specify individual checks if 'all' is used`,
  ],
])('%s reports its finding', async (script, line) => {
  expect((await linesOf(script)).join('\n')).toContain(line)
})

it.each([
  [preflight, /Port-|FileAvailable|DirAvailable|IsPrivilegedUser/],
  [`${etcdData}; ${externalEtcd}; ${preflight} --config c.yaml`, /DirAvailable/],
  [`sudo -u user ${preflight}`, /NumCPU/],
])('%s does not report %s', async (script, check) => {
  const errors = (await linesOf(script)).filter((line) => line.startsWith('[ERROR'))
  expect(errors).not.toEqual([])
  expect(errors.join('\n')).not.toMatch(check)
})
