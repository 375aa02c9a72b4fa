// Runs a tool of a container image in a process.

import type { Host } from '../../../simulation/host.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { resolveCommand } from '../../fs/executable.ts'
import type { Behaviour, ContainerContext } from './command.ts'
import { findCommand } from './commands.ts'

/** Runs a program that is not one of the tools. */
const external: Behaviour = (argv, context) => async (host) => {
  const { stdout, stderr } = context.streams ?? host.stdio
  const options = {
    env: { ...host.env, PWD: context.workingDir },
    fs: host.fs.with({ cwd: context.workingDir }),
    stdout,
    stderr,
  }
  if (context.isInit) return host.processes.replace(argv, options)
  const ended = host.signal()
  let code = 0
  const feed = async (): Promise<void> => {
    const line = await context.streams?.stdin.readLine()
    child.stdin(line)
    if (line !== undefined) await feed()
  }
  const child = host.processes.exec(argv, {
    ...options,
    quiet: true,
    isTerminal: context.tty,
    onReadStdin: () => host.spawn(feed),
  })
  child.onExit((status) => {
    code = status.code
    ended.notify()
  })
  await ended.wait()
  return code
}

export async function runTool(host: Host, name: string): Promise<unknown> {
  const context: ContainerContext = {
    tty: host.stdio.isTerminal,
    workingDir: host.fs.cwd,
    isInit: host.pid === 1,
    streams: undefined,
    find(command) {
      const found = attempt(() => resolveCommand(host.fs, [command], host.env['PATH']))
      return found instanceof ErrnoError
        ? undefined
        : (found.argv.length === 1 && findCommand(found.program)) || external
    },
  }
  return findCommand(name)?.([host.calledAs, ...host.args], context)(host) ?? 127
}
