// Work that waits behind other work is woken under that work's trace cause. A queue, a lock or a shared wait uses these
// functions, so that each waiter goes on under its own.
import type { Host } from './host.ts'

type Traced = Pick<Host, 'cause'>

/** Returns a function that calls `run` under the cause that is current now. */
export function keepCause<Args extends readonly unknown[]>(
  host: Traced,
  run: (...args: Args) => void,
): (...args: Args) => void {
  const { cause } = host
  return (...args) => {
    const { cause: theirs } = host
    host.cause = cause
    run(...args)
    host.cause = theirs
  }
}

/** Waits for `turn`, and goes on under the cause that is current now. */
export async function waitBehind(host: Traced, turn: Promise<void>): Promise<void> {
  const { cause } = host
  await turn
  host.cause = cause
}
