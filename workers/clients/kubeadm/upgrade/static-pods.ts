// One machine's control plane gets another release: its manifests are written anew, one after the other, and the kubelet
// restarts what they name. Like kubeadm's phases/upgrade/staticpods.go.
import { containerdEndpoint, criAddress } from '../../../lib/cri-endpoint.ts'
import type { Cri } from '../../../protocols/cri.ts'
import { renew } from '../certificates.ts'
import { hostContext } from '../host-context.ts'
import { KubeadmError } from '../kubeadm-error.ts'
import { type ClusterView, manifestFolder } from './cluster-view.ts'

const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const runtimeSocket = criAddress(containerdEndpoint)
const hashAnnotation = 'kubernetes.io/config.hash'

/** Images first: a machine should be without its API server for a moment only. */
export async function pullImages(view: ClusterView, release: string): Promise<void> {
  if (view.skips("pull the required images (like 'kubeadm config images pull')")) return
  const tell = (text: string) => view.say(`[upgrade/preflight] ${text}`)
  tell('Pulling images required for setting up a Kubernetes cluster')
  tell('This might take a minute or two, depending on the speed of your internet connection')
  tell("You can also perform this action beforehand using 'kubeadm config images pull'")
  for (const component of [...components, 'kube-proxy']) {
    const image = `registry.k8s.io/${component}:${release}`
    const answer = await view.host.network.call<Cri>('cri', runtimeSocket, { type: 'PullImage', image })
    if (answer.type === 'error') throw new KubeadmError(`failed to pull image ${image}: ${answer.message}`)
  }
}

export async function upgradeStaticPods(view: ClusterView, release: string): Promise<void> {
  const folder = `/etc/kubernetes/tmp/kubeadm-upgraded-manifests${Math.floor(view.host.random.between(1e8, 4e9))}`
  const time = new Date(view.host.clock.unixMs()).toISOString().slice(0, 19).replaceAll(/[T:]/g, '-')
  const backup = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${time}`
  view.say(`[upgrade/staticpods] Writing new Static Pod manifests to "${folder}"`)
  if (view.flags.bool('etcd-upgrade') && view.host.disk.has(`${manifestFolder}/etcd.yaml`)) {
    view.say('[upgrade/staticpods] Preparing for "etcd" upgrade')
    view.say('[upgrade/staticpods] Current and new manifests of etcd are equal, skipping upgrade')
  }
  if (view.flags.bool('certificate-renewal') && !view.skips('renew the certificates of the control plane'))
    renew({ ...hostContext({ host: view.host, flags: view.flags, args: [] }), print: () => {} }, 'all')
  for (const component of components) await upgradeComponent(view, component, release, backup)
  if (view.flags.bool('dry-run')) return
  view.say('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!')
}

async function upgradeComponent(view: ClusterView, component: string, release: string, backup: string): Promise<void> {
  const { disk } = view.host
  view.say(`[upgrade/staticpods] Preparing for "${component}" upgrade`)
  const path = `${manifestFolder}/${component}.yaml`
  const before = disk.readText(path)
  if (before === undefined) throw new KubeadmError(`open ${path}: no such file or directory`)
  const after = before.replace(/^( *image: \S+\/[\w-]+):\S+$/m, `$1:${release}`)
  if (after === before) {
    view.say(`[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`)
    return
  }
  if (view.skips(`write file "${path}" with content:\n${after}`)) return
  const saved = `${backup}/${component}.yaml`
  view.say(`[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${saved}"`)
  const hashBefore = await hashOf(view, component)
  disk.write(saved, before)
  disk.write(path, after)
  await disk.sync()
  view.say('[upgrade/staticpods] Waiting for the kubelet to restart the component')
  view.say('[upgrade/staticpods] This can take up to 5m0s')
  try {
    await view.until(`the static pod ${component}`, async () => (await hashOf(view, component)) !== hashBefore)
    await view.until(`pods of ${component}`, () => allRun(view, component))
  } catch (error) {
    disk.write(path, before)
    throw error
  }
  view.say(`[apiclient] Found ${(await view.podsOf(component)).length} Pods for label selector component=${component}`)
  view.say(`[upgrade/staticpods] Component "${component}" upgraded successfully!`)
}

async function hashOf(view: ClusterView, component: string): Promise<string> {
  const own = (await view.podsOf(component)).find(({ spec }) => spec.nodeName === view.host.machine.name)
  return own?.metadata.annotations?.[hashAnnotation] ?? ''
}

async function allRun(view: ClusterView, component: string): Promise<boolean> {
  const pods = await view.podsOf(component)
  return pods.length > 0 && pods.every(({ status }) => status?.phase === 'Running')
}
