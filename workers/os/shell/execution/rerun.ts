// A checkpoint of release 0.2.0 has no position for a script, which therefore runs again from its start. Until it first
// sleeps, and for a second at most, it skips the commands that write files: their effects are on the disk already.
import { basename } from '../../fs/path.ts'
import type { Shell } from '../state/shell.ts'
import type { Redirect } from '../syntax/ast.ts'

export const maxRerunMs = 1000

const writers = new Set(
  'chgrp chmod chown cp dd fallocate gzip install ln mkdir mv rm rmdir tar tee touch truncate unzip'.split(' '),
)
/** These end at once. A server whose output is redirected has to start. */
const printers = new Set(
  ': awk base64 cat cut date echo env envsubst grep head hostname printf sed seq sort tr true'.split(' '),
)

export function isRerunning({ family, host }: Shell): boolean {
  return family.rerunUntilMs !== undefined && host.clock.nowMs() < family.rerunUntilMs
}

export function skipsInRerun(
  shell: Shell,
  [command = ':', ...args]: readonly string[],
  redirects: readonly Redirect[],
): boolean {
  if (!isRerunning(shell)) return false
  const name = basename(command)
  if (name === 'sleep') shell.family.rerunUntilMs = 0
  const hasOutputFile = redirects.some(
    ({ operator, target }) => /^&?>[>|]?$/.test(operator) && !target.raw.startsWith('/dev/'),
  )
  const editsInPlace = name === 'sed' && args.some((arg) => /^(-\w*i|--in-place)/.test(arg))
  return writers.has(name) || editsInPlace || (hasOutputFile && printers.has(name))
}
