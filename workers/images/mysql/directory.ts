import { flagValue } from '../server-flags.ts'

export function directoryOf(argv: readonly string[]): string {
  return flagValue(argv, '--datadir') ?? '/var/lib/mysql'
}
