// Like helm/pkg/action/uninstall.go.
import { fail } from '../errors.ts'
import type { Kube } from '../kube/kube.ts'
import { buildTargets, deleteTarget, isKept } from '../kube/objects.ts'
import { waitFor } from '../kube/wait.ts'
import { runHooks } from './hooks.ts'
import type { Options } from './options.ts'
import { timestamp } from './release.ts'
import { deleteRelease, historyOf, updateRelease } from './storage.ts'

type UninstallOptions = Options & {
  readonly keepHistory?: boolean
  readonly ignoreNotFound?: boolean
  readonly description?: string
  readonly propagationPolicy?: string
}

/** Returns a note about the objects that were kept, or ''. */
export async function uninstall(kube: Kube, name: string, options: UninstallOptions): Promise<string> {
  const history = await historyOf(kube, name)
  const release = history.at(-1)
  if (!release) return options.ignoreNotFound ? '' : fail(`uninstall: Release not loaded: ${name}: release: not found`)
  if (options.dryRun !== 'none') return ''
  const isInstalled = release.info.status !== 'uninstalled'
  if (!isInstalled && options.keepHistory) fail(`the release named "${name}" is already deleted`)
  const targets = isInstalled ? (await buildTargets(kube, release.manifest ?? '', true)).reverse() : []
  if (isInstalled) {
    await runHooks(kube, release.hooks, 'pre-delete', options)
    release.info.deleted = timestamp(kube.host)
    await updateRelease(kube, release, 'uninstalling', 'Deletion in progress (or silently failed)')
    const deleted = targets.filter((target) => target.name !== '' && !isKept(target.object))
    for (const target of deleted) await deleteTarget(kube, target, options.propagationPolicy)
    if (options.wait) await waitFor(kube, deleted, 'deleted', options.timeoutMs)
    await runHooks(kube, release.hooks, 'post-delete', options)
  }
  if (options.keepHistory)
    await updateRelease(kube, release, 'uninstalled', options.description || 'Uninstallation complete')
  else for (const revision of history) await deleteRelease(kube, revision)
  const kept = targets.filter(({ object }) => isKept(object)).map((target) => `[${target.kind}] ${target.name}\n`)
  return kept.length === 0 ? '' : `These resources were kept due to the resource policy:\n${kept.join('')}\n`
}
