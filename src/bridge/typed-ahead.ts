// Keeps commands in the order of their submission: one from a script waits for the lines typed ahead in its terminal.
import type { TerminalId } from '../../workers/contract/terminal.ts'

/** The terminals that have lines typed ahead, each with the commands that wait for them. */
const waiting = new Map<TerminalId, (() => void)[]>()

export function setTypedAhead(terminal: TerminalId, hasLines: boolean): void {
  const commands = waiting.get(terminal) ?? []
  if (hasLines) return void waiting.set(terminal, commands)
  waiting.delete(terminal)
  for (const resume of commands) resume()
}

/** Calls `send` synchronously if nothing is typed ahead. */
export function afterTypedAhead<T>(terminal: TerminalId, send: () => Promise<T>): Promise<T> {
  const commands = waiting.get(terminal)
  return commands ? new Promise<void>((resume) => commands.push(resume)).then(send) : send()
}
