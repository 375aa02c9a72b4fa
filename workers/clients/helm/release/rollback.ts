// Like helm/pkg/action/rollback.go.
import { fail, messageOf } from '../errors.ts'
import type { Kube } from '../kube/kube.ts'
import { deploy, planOf } from './deploy.ts'
import type { Options } from './options.ts'
import { type Release, timestamp } from './release.ts'
import { createRelease, historyOf, updateRelease } from './storage.ts'

/** Creates a new revision with the content of `revision`; 0 is the one before the latest. */
export async function rollback(
  kube: Kube,
  name: string,
  revision: number,
  optionsFor: (target: Release) => Options,
): Promise<void> {
  const history = await historyOf(kube, name)
  const current = history.at(-1) ?? fail('release: not found')
  const version = revision || current.version - 1
  const target = history.find((one) => one.version === version) ?? fail(`release has no ${version} version`)
  const options = optionsFor(target)
  const release: Release = {
    ...target,
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(kube.host),
      description: `Rollback to ${version}`,
      status: 'pending-rollback',
      notes: target.info.notes,
    },
    version: current.version + 1,
    apply_method: options.serverSide ? 'ssa' : 'csa',
  }
  const plan = await planOf(kube, current, release)
  if (options.dryRun !== 'none') return
  await createRelease(kube, release, history, options.maxHistory)
  try {
    await deploy(kube, 'rollback', release, plan, options)
  } catch (error) {
    await updateRelease(kube, release, 'failed', `Rollback "${name}" failed: ${messageOf(error)}`)
    throw error
  }
  for (const old of history) if (old.info.status === 'deployed') await updateRelease(kube, old, 'superseded')
  await updateRelease(kube, release, 'deployed')
}
