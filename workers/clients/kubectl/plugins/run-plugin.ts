// Runs an executable named kubectl-NAME in the place of an unknown command. Like kubectl's HandlePluginCommand.
import { ErrnoError } from '#workers/os/fs/errno.ts'
import { findInPath } from '#workers/os/fs/executable.ts'
import type { Host } from '#workers/simulation/host.ts'
import { CommandError } from '../errors.ts'

/**
 * The longest name wins: `kubectl a b-c d` tries kubectl-a-b_c-d, kubectl-a-b_c and kubectl-a, but no name of fewer than
 * `minWords` words. Resolves with the plugin's exit code, or with undefined if there is none.
 */
export async function runPlugin(host: Host, words: readonly string[], minWords: number): Promise<number | undefined> {
  const firstFlag = words.findIndex((word) => word.startsWith('-'))
  if (firstFlag === 0) throw new CommandError(`Error: flags cannot be placed before plugin name: ${words[0]}`)
  const parts = words.slice(0, firstFlag < 0 ? undefined : firstFlag).map((word) => word.replaceAll('-', '_'))
  for (let count = parts.length; count >= minWords; count--) {
    const path = findInPath(host.fs, `kubectl-${parts.slice(0, count).join('-')}`, host.env['PATH'])
    if (path === undefined) continue
    try {
      const KUBECTL_PATH = findInPath(host.fs, 'kubectl', host.env['PATH']) ?? '/usr/bin/kubectl'
      return await host.processes.replace([path, ...words.slice(count)], { env: { ...host.env, KUBECTL_PATH } })
    } catch (error) {
      throw error instanceof ErrnoError ? new CommandError(`Error: ${error.message.toLowerCase()}`) : error
    }
  }
  return undefined
}
