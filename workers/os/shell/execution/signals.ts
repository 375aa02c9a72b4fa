// Traps, and how a shell waits while signals may arrive.
import { defaultAction, signalNames } from '#workers/simulation/signals.ts'
import { Jump, ShellError } from '../state/errors.ts'
import type { InputBuffer } from '../state/input-buffer.ts'
import { Progress } from '../state/progress.ts'
import type { Shell } from '../state/shell.ts'

export function signalStatus(signal: string): number {
  return 129 + signalNames.indexOf(signal)
}

export function hasTraps(shell: Shell): boolean {
  return [...shell.traps.values()].some((action) => action !== '')
}

/** SIGINT also goes to the foreground programs, as it would to a terminal's process group. */
export function receiveSignal(shell: Shell, signal: string): void {
  if (shell.traps.get(signal) === '') return
  if (signal === 'INT') for (const child of [...shell.foreground]) child.signal('INT')
  if (signal === 'HUP' && shell.isPrompting) for (const { process } of [...shell.jobs]) process.signal('HUP')
  if (!shell.pendingSignals.includes(signal)) shell.pendingSignals.push(signal)
  shell.wakeup.notify()
}

/** Installs or removes the process's handlers to match the traps. */
export function updateSignalHandlers(shell: Shell, signals: readonly string[] = ['INT', 'HUP', 'PIPE', 'TERM']): void {
  for (const signal of signals) {
    const isCaught =
      shell.traps.has(signal) ||
      signal === 'INT' ||
      (signal === 'HUP' && shell.isPrompting) ||
      // bash runs the EXIT trap before it dies of a signal.
      (shell.isBash && shell.traps.has('EXIT') && defaultAction(signal) === 'terminate')
    shell.host.onSignal(signal, isCaught ? () => receiveSignal(shell, signal) : undefined)
  }
}

/** Leaves `$?` as it was. */
export async function runTrap(shell: Shell, name: string): Promise<void> {
  const action = shell.traps.get(name)
  if (!action || (shell.trapStatus !== undefined && /^(ERR|DEBUG|RETURN)$/.test(name))) return
  const { status, pipeStatus, line, trapStatus, progress } = shell
  shell.trapStatus = status
  shell.progress = new Progress(progress)
  try {
    await shell.interpreter.runSource(shell, action, { firstLine: name === 'EXIT' ? 1 : line })
  } finally {
    Object.assign(shell, { status, pipeStatus, line, trapStatus, progress })
  }
}

/** Runs the traps of the signals that have arrived. Without a trap, a signal ends the shell or the typed line. */
export async function handleSignals(shell: Shell): Promise<void> {
  for (let signal = shell.pendingSignals.shift(); signal; signal = shell.pendingSignals.shift()) {
    const isInterrupt = signal === 'INT' && shell.isPrompting
    if (!shell.traps.has(signal)) throw new Jump(isInterrupt ? 'interrupt' : 'exit', signalStatus(signal))
    await runTrap(shell, signal)
  }
}

/** Called before each command. Takes the virtual time that the commands so far have cost. */
export async function pace(shell: Shell, commands = 1): Promise<void> {
  const { host, family } = shell
  // A process that was killed during its own turn, as by SIGPIPE, must not go on.
  if (!host.alive) host.exit(0)
  family.pacer.charge(host, commands)
  const dueMs = family.pacer.dueMs(host)
  if (dueMs > 0) {
    host.chargeCpu(1000)
    await host.clock.sleep(dueMs)
    host.chargeCpu(0)
  }
  if (shell.pendingSignals.length > 0) await handleSignals(shell)
}

/** Waits for foreground processes. Traps and SIGINT wait for them too; any other signal ends the shell at once. */
export async function waitUntil(shell: Shell, isDone: () => boolean): Promise<void> {
  while (!isDone()) {
    const fatal = shell.pendingSignals.find((signal) => signal !== 'INT' && !shell.traps.has(signal))
    if (fatal) throw new Jump('exit', signalStatus(fatal))
    await shell.wakeup.wait()
  }
}

/** Returns false if a signal arrives first. */
export async function waitInterruptibly(shell: Shell, isDone: () => boolean): Promise<boolean> {
  while (!isDone() && shell.pendingSignals.length === 0) await shell.wakeup.wait()
  return isDone()
}

/** Waits until `input` has enough text or has ended. Returns false after `timeoutMs`. Traps run meanwhile. */
export async function waitForInput(
  shell: Shell,
  input: InputBuffer,
  isEnough: () => boolean,
  timeoutMs?: number,
): Promise<boolean> {
  if (isEnough() || input.isEnded) return true
  let hasTimedOut = false
  const wake = () => shell.wakeup.notify()
  const unsubscribe = input.subscribe(wake)
  const expire = () => {
    hasTimedOut = true
    wake()
  }
  const timer = timeoutMs === undefined ? undefined : shell.host.clock.after(timeoutMs, expire)
  try {
    while (!isEnough() && !input.isEnded) {
      if (hasTimedOut) return false
      input.onDemand?.(false)
      await shell.wakeup.wait()
      await handleSignals(shell)
    }
    return true
  } finally {
    unsubscribe()
    timer?.cancel()
  }
}

/** The next line with its newline, or undefined at the end. */
export async function readLine(shell: Shell, input: InputBuffer, delimiter = '\n'): Promise<string | undefined> {
  await waitForInput(shell, input, () => input.text.includes(delimiter))
  const end = input.text.indexOf(delimiter) + 1
  const line = input.take(end || undefined)
  if (end === 0) input.takeEnd()
  return line || undefined
}

/** Runs `body` and returns the status with which it ends, however it does. */
export async function runToEnd(shell: Shell, body: () => Promise<number>): Promise<number> {
  try {
    shell.status = await body()
  } catch (error) {
    if (!(error instanceof Jump) && !(error instanceof ShellError)) throw error
    shell.reportFailure(error)
    shell.status = error instanceof Jump ? error.status : shell.isBash ? 1 : 2
  }
  return shell.status
}

/** Runs the EXIT trap once, and returns the shell's exit code. */
export async function runExitTrap(shell: Shell): Promise<number> {
  const { status } = shell
  if (!shell.traps.has('EXIT')) return status
  shell.pendingSignals.length = 0
  await runToEnd(shell, () => runTrap(shell, 'EXIT').then(() => status))
  shell.traps.delete('EXIT')
  return shell.status
}
