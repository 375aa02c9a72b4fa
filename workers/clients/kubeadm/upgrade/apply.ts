// kubeadm upgrade apply: the first machine of the control plane, and with it the cluster's release. Like cmd/upgrade/apply.go.
import { parseRelease, type Version } from '../../../apimachinery/release.ts'
import { KubeadmError } from '../kubeadm-error.ts'
import { upgradeAddons } from './addons.ts'
import type { ClusterView } from './cluster-view.ts'
import { pullImages, upgradeStaticPods } from './static-pods.ts'

export async function applyUpgrade(view: ClusterView, asked: string): Promise<void> {
  const [force, isDryRun] = [view.flags.bool('force'), view.flags.bool('dry-run')]
  if (asked === '') throw new KubeadmError('missing one or more required arguments. Required arguments: [version]')
  if (!view.isControlPlane) throw new KubeadmError('this machine is no control plane: use "kubeadm upgrade node"')
  const release = asked.startsWith('v') ? asked : `v${asked}`
  view.say('[upgrade/preflight] Running preflight checks')
  view.say('[upgrade] Running cluster health checks')
  await checkHealth(view)
  view.say(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${release}"`)
  const before = await view.clusterRelease()
  view.say(`[upgrade/versions] Cluster version: ${before}`)
  view.say(`[upgrade/versions] kubeadm version: ${view.release}`)
  checkSkew(view, release, before, force)
  if (!view.flags.bool('yes') && !isDryRun && !force && !(await isSure(view)))
    throw new KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue")
  await pullImages(view, release)
  view.say(
    `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${release}" (timeout: 5m0s)...`,
  )
  await upgradeStaticPods(view, release)
  await view.storeClusterRelease(release)
  view.say(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  )
  await upgradeAddons(view, release)
  if (isDryRun) return view.say('[upgrade/successful] Finished dryrunning successfully!')
  view.say(`\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${release}".`)
  view.say('\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.')
}

export async function checkHealth(view: ClusterView): Promise<void> {
  const sick = (await view.nodes())
    .filter(({ metadata }) => 'node-role.kubernetes.io/control-plane' in (metadata.labels ?? {}))
    .filter(({ status }) => !status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True'))
  if (sick.length === 0) return
  const names = sick.map(({ metadata }) => metadata.name).join(' ')
  if (view.flags.all('ignore-preflight-errors').some((check) => /^(all|ControlPlaneNodesReady)$/i.test(check)))
    return view.host.stdio.stderr(
      `\t[WARNING ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [${names}]\n`,
    )
  throw new KubeadmError(
    `[preflight] Some fatal errors occurred:\n\t[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [${names}]\n[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``,
  )
}

/** Like phases/upgrade/policy.go. */
function checkSkew(view: ClusterView, release: string, before: string, force: boolean): void {
  const [wanted, cluster, own] = [release, before, view.release].map((one): Version => {
    const parsed = parseRelease(one)
    if (!parsed) throw new KubeadmError(`couldn't parse Kubernetes version "${one}"`)
    return parsed
  }) as [Version, Version, Version]
  const name = `Specified version to upgrade to "${release}"`
  if (wanted.minor > cluster.minor + 1)
    fail('fatal errors', `${name} is too high; kubeadm can upgrade only 1 minor version at a time`)
  if (wanted.minor > own.minor)
    fail(
      'fatal errors',
      `${name} is at least one minor release higher than the kubeadm minor release (${wanted.minor} > ${own.minor}). Such an upgrade is not supported`,
    )
  if (wanted.minor < own.minor)
    fail('fatal errors', `${name} is too low: other minor releases than 1.${own.minor} are not simulated`)
  if (wanted.patch > own.patch && !force)
    fail(
      'errors',
      `${name} is higher than the kubeadm version "${view.release}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    )
}

function fail(kind: 'errors' | 'fatal errors', reason: string): never {
  const end =
    kind === 'errors'
      ? 'Can be bypassed if you pass the --force flag'
      : 'Please fix the misalignments highlighted above and try upgrading again'
  throw new KubeadmError(`the version argument is invalid due to these ${kind}:\n\n\t- ${reason}\n\n${end}`)
}

async function isSure({ host }: ClusterView): Promise<boolean> {
  host.stdio.stdout('[upgrade] Are you sure you want to proceed? [y/N]: ')
  const answered = host.signal()
  let answer: string | undefined
  host.stdio.onStdin((text) => {
    answer ??= text ?? ''
    answered.notify()
  })
  while (answer === undefined) await answered.wait()
  return answer.trim().toLowerCase() === 'y'
}
