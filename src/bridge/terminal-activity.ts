// Which terminals are busy. A line counts from the moment that the page submits it until its shell reports an exit or a prompt.
import type { TerminalId, TerminalOutput } from '../../workers/contract/terminal.ts'

type Line = { readonly terminal: TerminalId; isSent: boolean }

/** Submitted lines whose `exec` or `stdin` event has not arrived, oldest first. */
const inFlight = new Set<Line>()
const shells = new Map<TerminalId, { readonly running: number; readonly isAtPrompt: boolean }>()
const listeners = new Set<() => void>()

export function busyTerminals(): TerminalId[] {
  const running = [...shells].flatMap(([id, shell]) => (shell.isAtPrompt ? [] : id))
  return [...new Set([...running, ...[...inFlight].map(({ terminal }) => terminal)])]
}

/** Calls `listener` whenever a terminal may have become idle. */
export function onTerminalActivity(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** `submit` calls `onSent` when the line leaves for the worker. A replay may come first, whose events are not this line's. */
export function trackLine<T>(terminal: TerminalId, submit: (onSent: () => void) => Promise<T>): Promise<T> {
  const line: Line = { terminal, isSent: false }
  inFlight.add(line)
  return submit(() => {
    line.isSent = true
  }).catch((error: unknown) => {
    inFlight.delete(line)
    for (const listener of listeners) listener()
    throw error
  })
}

export function followActivity(outputs: readonly TerminalOutput[], isFirstFrame: boolean): void {
  if (isFirstFrame) {
    shells.clear()
    for (const line of inFlight) if (line.isSent) inFlight.delete(line)
  }
  for (const { terminal = 0, event: { type } = {} } of outputs) {
    if (!type) continue
    const line = [...inFlight].find((one) => one.isSent && one.terminal === terminal)
    if (line && (type === 'exec' || type === 'stdin')) inFlight.delete(line)
    const running = (shells.get(terminal)?.running ?? 0) + Number(type === 'exec') - Number(type === 'exit')
    if (type === 'close' || running <= 0) shells.delete(terminal)
    else shells.set(terminal, { running, isAtPrompt: type === 'prompt' })
  }
  if (isFirstFrame || outputs.length > 0) for (const listener of listeners) listener()
}
