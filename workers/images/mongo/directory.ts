import { flagValue } from '../server-flags.ts'

export function directoryOf(argv: readonly string[]): string {
  return flagValue(argv, '--dbpath') ?? '/data/db'
}
