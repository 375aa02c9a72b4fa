// Runs a command for etcdctl: after `watch … --`, or while it holds a lock.
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import type { Host } from '../../simulation/host.ts'

export type Ended = { readonly code: number }

export async function runChild(
  host: Host,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<Ended | 'not found'> {
  const { stdout, stderr } = host.stdio
  const child = attempt(() => host.processes.exec(argv, { env: { ...host.env, ...env }, stdout, stderr }))
  if (child instanceof ErrnoError) return 'not found'
  const ended = host.signal()
  let code = 0
  child.onExit((status) => {
    code = status.code
    ended.notify()
  })
  await ended.wait()
  return { code }
}
