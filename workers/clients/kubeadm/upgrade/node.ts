// kubeadm upgrade node: every other machine follows the release that the cluster was upgraded to. Like cmd/upgrade/node.go.
import { upgradeAddons } from './addons.ts'
import type { ClusterView } from './cluster-view.ts'
import { pullImages, upgradeStaticPods } from './static-pods.ts'

export async function upgradeNode(view: ClusterView): Promise<void> {
  const release = await view.clusterRelease()
  view.say('[upgrade/preflight] Running pre-flight checks')
  if (view.isControlPlane) {
    await pullImages(view, release)
    view.say(
      `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${release}"...`,
    )
    await upgradeStaticPods(view, release)
    await upgradeAddons(view, release)
  } else {
    view.say('[upgrade/preflight] Skipping prepull. Not a control plane node.')
    view.say('[upgrade/control-plane] Skipping phase. Not a control plane node.')
  }
}
