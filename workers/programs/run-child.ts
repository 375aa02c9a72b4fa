import type { ExitStatus, Host, StartOptions } from '../simulation/host.ts'

/** Runs a command with this process's streams, and passes `signals` on to it. Throws an ErrnoError if it cannot start. */
export function runChild(
  host: Host,
  argv: readonly string[],
  options: StartOptions,
  signals: readonly string[],
): Promise<ExitStatus> {
  const { stdout, stderr, isTerminal, isOutputTerminal } = host.stdio
  const onReadStdin = (): void => host.stdio.onStdin((text) => child.stdin(text))
  const child = host.processes.exec(argv, { ...options, stdout, stderr, isTerminal, isOutputTerminal, onReadStdin })
  for (const signal of signals) host.onSignal(signal, () => child.signal(signal))
  const ended = host.signal()
  let status: ExitStatus
  child.onExit((result) => {
    status = result
    ended.notify()
  })
  return ended.wait().then(() => status)
}
