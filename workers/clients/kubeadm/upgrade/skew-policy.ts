// Which upgrades kubeadm allows. Like cmd/kubeadm/app/phases/upgrade/policy.go.
import { parseRelease } from '#workers/apimachinery/release-history.ts'
import { minorOf } from '../release-defaults.ts'

export type Releases = {
  readonly target: string
  readonly cluster: string
  readonly kubeadm: string
  readonly kubelets: readonly string[]
}

/** --force overrides the skippable errors. */
export type SkewErrors = { readonly mandatory: readonly string[]; readonly skippable: readonly string[] }

export function skewErrors({ target, cluster, kubeadm, kubelets }: Releases): SkewErrors {
  const [wanted, current, own] = [minorOf(target), minorOf(cluster), minorOf(kubeadm)]
  const isNewerPatch = wanted === own && (parseRelease(target)?.patch ?? 0) > (parseRelease(kubeadm)?.patch ?? 0)
  const maxKubeletSkew = own >= 29 ? 3 : 1
  const tooOld = [...new Set(kubelets)].filter(
    (release) => wanted - (parseRelease(release)?.minor ?? wanted) > maxKubeletSkew,
  )
  const name = `Specified version to upgrade to "${target}"`
  const mandatory = [
    wanted > current + 1 && `${name} is too high; kubeadm can upgrade only 1 minor version at a time`,
    wanted < current - 1 && `${name} is too low; kubeadm can downgrade only 1 minor version at a time`,
    wanted > own &&
      `${name} is at least one minor release higher than the kubeadm minor release (${wanted} > ${own}). Such an upgrade is not supported`,
  ]
  const skippable = [
    isNewerPatch &&
      `${name} is higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    wanted < own && `Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${own}`,
    tooOld.length > 0 &&
      `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(' ')}]`,
  ]
  return { mandatory: mandatory.flatMap((one) => one || []), skippable: skippable.flatMap((one) => one || []) }
}
