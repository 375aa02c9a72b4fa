// Stops a child process that does not finish, and says what it was waiting for. Vitest's own timeout does neither.
import { execFileSync } from 'node:child_process'

/** Kills a process and its descendants. Returns one entry for each, parents first, with its state, CPU time and command. */
export function killTree(root: number): string[] {
  const columns = ['pid=', 'ppid=', 'stat=', 'time=', 'args='].flatMap((column) => ['-o', column])
  const processes = execFileSync('ps', ['-A', '-ww', ...columns], { encoding: 'utf8' })
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
  const tree = new Set([root])
  for (const member of tree) for (const [pid, parent] of processes) if (Number(parent) === member) tree.add(Number(pid))
  for (const pid of tree) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
    }
  }
  return [...tree]
    .flatMap((member) => processes.filter(([pid]) => Number(pid) === member))
    .map((fields) => fields.slice(2).join(' '))
}

/** Runs `run` again, with four times the limit, if it exceeds `limitMs`. Any other error is final. */
export async function repeatIfStalled(
  run: (signal: AbortSignal) => Promise<void>,
  limitMs: number,
  report: (message: string) => void,
): Promise<void> {
  const signal = AbortSignal.timeout(limitMs)
  try {
    await run(signal)
  } catch (error) {
    if (!signal.aborted) throw error
    report((error as Error).message)
    await run(AbortSignal.timeout(4 * limitMs))
  }
}
