// The output of `set -x`.
import { expandDocument } from '../expansion/words.ts'
import type { Shell } from '../state/shell.ts'

export async function trace(shell: Shell, describe: () => string): Promise<void> {
  if (!shell.options.delete('xtrace')) return
  const { status, substitutionStatus } = shell
  try {
    const prefix = await expandDocument(shell, shell.variables.text('PS4') ?? '+ ')
    shell.printError(`${prefix.charAt(0).repeat(shell.isBash ? shell.substitutionDepth : 0)}${prefix}${describe()}\n`)
  } finally {
    shell.options.add('xtrace')
    Object.assign(shell, { status, substitutionStatus })
  }
}
