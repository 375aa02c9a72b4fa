import { attempt, ErrnoError } from './errno.ts'
import { resolveCommand } from './executable.ts'
import type { FileSystem } from './file-system.ts'

type Process = { readonly fs: FileSystem; readonly calledAs: string; readonly env: Readonly<Record<string, string>> }

/** The version in the executable file that a process was started from, as `binary()` wrote it. Empty if it has none. */
export function binaryVersion({ fs, calledAs, env }: Process): string {
  const command = attempt(() => resolveCommand(fs, [calledAs], env['PATH']))
  return command instanceof ErrnoError ? '' : (fs.tryRead(command.path)?.trim().split(' ')[2] ?? '')
}
