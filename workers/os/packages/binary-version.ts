import type { Host } from '../../simulation/host.ts'
import { findInPath } from '../fs/executable.ts'

/** The version that a package or release wrote into an installed executable. */
export function binaryVersion({ fs }: Pick<Host, 'fs'>, name: string): string | undefined {
  return / (\d\S*)\n$/.exec(fs.tryRead(findInPath(fs, name) ?? '') ?? '')?.[1]
}
