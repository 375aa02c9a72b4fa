// Like helm/pkg/action/install.go.
import { type Chart, crdsOf } from '../chart/chart.ts'
import { resolveDependencies } from '../chart/dependencies.ts'
import type { Values } from '../chart/values.ts'
import type { Context } from '../command.ts'
import { fail, messageOf, wrap } from '../errors.ts'
import type { Kube } from '../kube/kube.ts'
import { applyTarget, buildTargets, pathOfTarget, type Target } from '../kube/objects.ts'
import { waitFor } from '../kube/wait.ts'
import { checkOwnership, deploy, planOf } from './deploy.ts'
import { type Options, optionsOf } from './options.ts'
import { checkReleaseName, type Release } from './release.ts'
import { renderRelease } from './render-release.ts'
import { createRelease, historyOf, updateRelease } from './storage.ts'
import { uninstall } from './uninstall.ts'

/** `replace` reuses the name of an uninstalled or failed release. */
export async function install(
  context: Context,
  kube: Kube,
  name: string,
  loaded: Chart,
  given: Values,
  replace: boolean,
): Promise<Release> {
  const { flags } = context
  const options = optionsOf(context)
  const isDryRun = options.dryRun !== 'none'
  const invalid = checkReleaseName(name)
  if (invalid) fail(`release name check failed: release name "${name}": ${invalid}`)
  const last = isDryRun ? undefined : (await historyOf(kube, name)).at(-1)
  if (last && !(replace && ['uninstalled', 'failed'].includes(last.info.status)))
    fail('release name check failed: cannot reuse a name that is still in use')
  const chart = resolveDependencies(loaded, given)
  if (!isDryRun && !flags.bool('skip-crds')) await installCrds(kube, chart, options)
  const rendered = await renderRelease(context, {
    chart,
    given,
    release: { name, namespace: kube.namespace, revision: (last?.version ?? 0) + 1, isUpgrade: false },
    capabilities: await kube.capabilities(),
    kube: options.dryRun === 'client' ? undefined : kube,
  })
  const release: Release = { ...rendered, apply_method: options.serverSide ? 'ssa' : 'csa' }
  const plan = await planOf(kube, undefined, release)
  if (!flags.bool('take-ownership'))
    await wrap('unable to continue with install', () => checkOwnership(kube, plan, release))
  if (isDryRun) return { ...release, info: { ...release.info, description: 'Dry run complete' } }
  if (flags.bool('create-namespace') && !(await kube.optional('GET', `/api/v1/namespaces/${kube.namespace}`))) {
    const metadata = { name: kube.namespace, labels: { name: kube.namespace } }
    await kube.request('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata })
  }
  if (last?.info.status === 'uninstalled') await updateRelease(kube, last, 'superseded', 'superseded by new release')
  await createRelease(kube, release)
  kube.cancelOnInterrupt(`Release ${name} has been cancelled.\n`)
  try {
    await deploy(kube, 'install', release, plan, options)
  } catch (error) {
    const reason = messageOf(error)
    await updateRelease(kube, release, 'failed', `Release "${name}" failed: ${reason}`)
    if (!options.rollbackOnFailure) throw error
    await uninstall(kube, name, { ...options, wait: undefined })
    fail(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${reason}`)
  }
  await updateRelease(kube, release, 'deployed', flags.string('description') || 'Install complete')
  return release
}

/** The files in crds/ are created once, and never upgraded or deleted. */
async function installCrds(kube: Kube, chart: Chart, options: Options): Promise<void> {
  const created: Target[] = []
  for (const { path, text } of crdsOf(chart))
    await wrap(`failed to install CRD ${path}`, async () => {
      for (const target of await buildTargets(kube, text)) {
        if (await kube.optional('GET', pathOfTarget(target))) continue
        await applyTarget(kube, target, undefined, options)
        created.push(target)
      }
    })
  await waitFor(kube, created, 'ready', 60_000)
  kube.invalidateDiscovery()
}
