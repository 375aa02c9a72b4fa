// kube-proxy follows once every machine of the control plane has the new release. Like cmd/phases/upgrade/apply/addons.go.
import { daemonSets } from '../../../apis/resources.ts'
import { type ClusterView, releaseOfPod } from './cluster-view.ts'

export async function upgradeAddons(view: ClusterView, release: string): Promise<void> {
  if (view.skips('perform action UPDATE on resource "daemonsets" in API group "apps/v1"')) return
  const behind = (await view.podsOf('kube-apiserver')).filter((pod) => releaseOfPod(pod) !== release)
  if (behind.length > 0) {
    const names = behind.map(({ spec }) => spec.nodeName).join(' ')
    const reason = `because control plane instances [${names}] have not been upgraded`
    return view.say(`[upgrade/addon] Skipping upgrade of addons ${reason}`)
  }
  const containers = [{ name: 'kube-proxy', image: `registry.k8s.io/kube-proxy:${release}` }]
  const patch = { spec: { template: { spec: { containers } } } }
  await view.client.patch(daemonSets, 'kube-system', 'kube-proxy', 'strategic-merge', patch)
  view.say('[addons] Applied essential addon: kube-proxy')
}
