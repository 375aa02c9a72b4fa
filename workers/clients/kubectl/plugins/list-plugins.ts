// kubectl plugin list. Like kubectl/pkg/cmd/plugin.
import { defaultPath } from '#workers/os/fs/executable.ts'
import { basename } from '#workers/os/fs/path.ts'
import type { Context } from '../command.ts'
import { fail } from '../errors.ts'

export function listPlugins({ host, flags, out, err, builtInFor }: Context): void {
  const { fs } = host
  const paths = [...new Set((host.env['PATH'] ?? defaultPath).split(':').filter(Boolean))].flatMap((directory) =>
    fs
      .tryReaddir(directory)
      .filter((name) => name.startsWith('kubectl-') && fs.tryStat(`${directory}/${name}`)?.type === 'file')
      .sort()
      .map((name) => `${directory}/${name}`),
  )
  if (paths.length === 0) fail('unable to find any kubectl plugins in your PATH')
  out('The following compatible plugins are available:\n\n')
  let count = 0
  for (const path of paths) {
    const name = basename(path)
    const first = paths.find((other) => basename(other) === name)
    const command = builtInFor(name.split('-').slice(1))
    const warnings = [
      ((fs.tryStat(path)?.mode ?? 0) & 0o111) === 0 &&
        `${path} identified as a kubectl plugin, but it is not executable`,
      first !== path && `${path} is overshadowed by a similarly named plugin: ${first}`,
      command && `${name} overwrites existing command: "${command}"`,
    ].filter(Boolean)
    out(`${flags.bool('name-only') ? name : path}\n`)
    for (const warning of warnings) err(`  - warning: ${warning}\n`)
    count += warnings.length
  }
  if (count > 0) fail(count === 1 ? 'one plugin warning was found' : `${count} plugin warnings were found`)
}
