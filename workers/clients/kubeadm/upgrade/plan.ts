// kubeadm upgrade plan: what there is to upgrade to, and what would change. Like cmd/upgrade/plan.go.

import { newestRelease } from '../../../apimachinery/release.ts'
import { alignRows } from '../../../apimachinery/tab-writer.ts'
import { checkRelease } from '../version.ts'
import { checkHealth } from './apply.ts'
import { type ClusterView, releaseOfPod } from './cluster-view.ts'

type Row = readonly [component: string, node: string, current: string, target: string]

const header: Row = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET']
const columns = { minWidth: 10, padding: 3 }
const line = '_____________________________________________________________________'

export async function planUpgrade(view: ClusterView, version = newestRelease): Promise<void> {
  const target = checkRelease(version)
  const series = target.slice(0, target.lastIndexOf('.'))
  const before = await view.clusterRelease()
  view.say('[upgrade/preflight] Running preflight checks')
  view.say('[upgrade] Running cluster health checks')
  await checkHealth(view)
  view.say('[upgrade] Fetching available versions to upgrade to')
  view.say(`[upgrade/versions] Cluster version: ${before.slice(1)}`)
  view.say(`[upgrade/versions] kubeadm version: ${view.release}`)
  view.say(`[upgrade/versions] Target version: ${target}`)
  view.say(`[upgrade/versions] Latest version in the ${series} series: ${target}\n`)
  if (before === target) return view.say("Awesome, you're up-to-date! Enjoy!")
  view.say(
    "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':",
  )
  const kubelets = (await view.nodes()).map(({ metadata, status }): Row => {
    return ['kubelet', metadata.name, status?.nodeInfo?.kubeletVersion ?? '', target]
  })
  view.say(alignRows([header, ...kubelets], columns))
  view.say(`Upgrade to the latest version in the ${series} series:\n`)
  view.say(alignRows([header, ...(await controlPlaneRows(view, before, target))], columns))
  view.say(`You can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply ${target}\n`)
  if (view.release !== target)
    view.say(`Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n`)
  view.say(`${line}\n`)
}

async function controlPlaneRows(view: ClusterView, before: string, target: string): Promise<readonly Row[]> {
  const rows: Row[] = []
  for (const component of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
    for (const pod of await view.podsOf(component))
      rows.push([component, pod.spec.nodeName ?? '', releaseOfPod(pod), target])
  rows.push(['kube-proxy', '', before.slice(1), target])
  for (const pod of await view.podsOf('etcd'))
    rows.push(['etcd', pod.spec.nodeName ?? '', releaseOfPod(pod), releaseOfPod(pod)])
  return rows
}
