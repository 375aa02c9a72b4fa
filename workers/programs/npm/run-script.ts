// `npm run`.
import type { Invocation } from '../../os/admin/command.ts'
import type { ExitStatus } from '../../simulation/host.ts'
import type { ProgramContext } from '../context.ts'
import { runChild } from '../run-child.ts'
import { ancestors, incompleteMarker } from './node-modules.ts'
import { npmError, type Project } from './project.ts'

const commandNotFound = 127

/** Runs those of the scripts that exist, until one fails. Resolves to the exit code. */
export async function runScripts(
  invocation: Invocation,
  context: ProgramContext,
  project: Project,
  scripts: readonly (readonly [name: string, line: string | undefined])[],
): Promise<unknown> {
  const { fs, host, options, print } = invocation
  const { directory, manifest } = project
  for (const [name, line] of scripts) {
    if (typeof line !== 'string') continue
    const title = manifest.name && manifest.version ? `${manifest.name}@${manifest.version} ${name}` : name
    if (!options.has('silent')) print('', `> ${title}`, `> ${line}`, '')
    const { code, signal } = await runShell(invocation, project, name, line)
    if (signal)
      throw npmError([`path ${directory || '/'}`, 'command failed', `signal ${signal}`, `command sh -c ${line}`])
    if (
      code === commandNotFound &&
      (context.mayLackFiles || fs.access(`${directory}/node_modules/${incompleteMarker}`))
    )
      return context.withoutFeature(host, `The script "${line}"`)
    if (code !== 0) return code
  }
  return 0
}

function runShell(
  { host, fs }: Invocation,
  { directory, manifest }: Project,
  name: string,
  line: string,
): Promise<ExitStatus> {
  const env = {
    ...host.env,
    PATH: [...ancestors(directory).map((path) => `${path}/node_modules/.bin`), host.env['PATH']].join(':'),
    npm_lifecycle_event: name,
    npm_package_name: `${manifest.name ?? ''}`,
    npm_package_version: `${manifest.version ?? ''}`,
  }
  return runChild(host, ['/bin/sh', '-c', line], { env, fs: fs.chdir(directory || '/') }, ['TERM', 'INT'])
}
