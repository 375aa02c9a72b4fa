// Like helm/pkg/action/upgrade.go.
import type { Chart } from '../chart/chart.ts'
import { resolveDependencies } from '../chart/dependencies.ts'
import { coalesceTables, type Values } from '../chart/values.ts'
import type { Context } from '../command.ts'
import { fail, messageOf, wrap } from '../errors.ts'
import type { Kube } from '../kube/kube.ts'
import { checkOwnership, deploy, planOf } from './deploy.ts'
import { optionsOf } from './options.ts'
import { computedValues, configOf, type Release } from './release.ts'
import { renderRelease } from './render-release.ts'
import { rollback } from './rollback.ts'
import { createRelease, historyOf, updateRelease } from './storage.ts'

export async function upgrade(
  context: Context,
  kube: Kube,
  name: string,
  loaded: Chart,
  typed: Values,
): Promise<Release> {
  const { flags } = context
  const history = await historyOf(kube, name)
  const last = history.at(-1)
  if (last?.info.status.startsWith('pending')) fail('another operation (install/upgrade/rollback) is in progress')
  const deployed = history.findLast(({ info }) => info.status === 'deployed')
  const current = deployed ?? (last?.info.status === 'failed' || last?.info.status === 'superseded' ? last : undefined)
  if (!last || !current) fail(`"${name}" has no deployed releases`)
  const options = optionsOf(context, last)
  // Without a flag, the previous values are reused only if no value is given.
  const reuses = flags.bool('reuse-values') || flags.bool('reset-then-reuse-values') || Object.keys(typed).length === 0
  const resets = flags.bool('reset-values')
  const given = reuses && !resets ? coalesceTables(typed, configOf(current)) : typed
  // A shared cluster stores a release without its chart, so the new chart's defaults stand in for the old ones.
  const hasChart = current.chart.values !== null || current.chart.templates.length > 0
  const chart =
    flags.bool('reuse-values') && !resets && hasChart ? { ...loaded, values: computedValues(current) } : loaded
  const rendered = await renderRelease(context, {
    chart: resolveDependencies(chart, given),
    given,
    release: { name, namespace: kube.namespace, revision: last.version + 1, isUpgrade: true },
    capabilities: await kube.capabilities(),
    kube: options.dryRun === 'client' ? undefined : kube,
    previous: last,
  })
  const release: Release = { ...rendered, apply_method: options.serverSide ? 'ssa' : 'csa' }
  const plan = await planOf(kube, current, release)
  if (!flags.bool('take-ownership'))
    await wrap('unable to continue with update', () => checkOwnership(kube, plan, release))
  if (options.dryRun !== 'none')
    return { ...release, info: { ...release.info, description: flags.string('description') || 'Dry run complete' } }
  await createRelease(kube, release, history, options.maxHistory)
  kube.cancelOnInterrupt(`Release ${name} has been cancelled.\n`)
  try {
    await deploy(kube, 'upgrade', release, plan, options)
  } catch (error) {
    const reason = messageOf(error)
    await updateRelease(kube, release, 'failed', `Upgrade "${name}" failed: ${reason}`)
    if (!options.rollbackOnFailure) throw error
    const good =
      history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded') ??
      fail(
        `unable to find a previously successful release when attempting to rollback. original upgrade error: ${reason}`,
      )
    await wrap(`an error occurred while rolling back the release. original upgrade error: ${reason}`, () =>
      rollback(kube, name, good.version, () => options),
    )
    fail(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${reason}`)
  }
  if (current === deployed || options.maxHistory !== 1) await updateRelease(kube, current, 'superseded')
  await updateRelease(kube, release, 'deployed', flags.string('description') || 'Upgrade complete')
  return release
}
