// The inputs whose result someone waits for. The simulation does not stand still for a caption while there are any.
import type { Outcome } from '../outcome.ts'
import type { Input } from '../recorder.ts'

/** Something that the user does to the cluster, after which the picture shows the present. */
export function isAction(input: Input): boolean {
  if (input.type === 'chaos') return input.fault.type !== 'traffic'
  if (input.type === 'request') return input.browser === 'page'
  return input.type === 'exec' || input.type === 'stdin' || input.type === 'apply' || input.type === 'machine'
}

export class AwaitedInputs {
  readonly #counts = { commands: 0, checks: 0 }

  add(input: Input, { result }: Outcome<unknown>): void {
    // A script without a time limit is set-up, which may go on in the background.
    const isCheck = input.type === 'script' && input.timeoutMs > 0
    if (!isCheck && !isAction(input) && !('browser' in input)) return
    const type = isCheck ? 'checks' : 'commands'
    const finish = (): void => void this.#counts[type]--
    this.#counts[type]++
    result.then(finish, finish)
  }

  hasAny(countsChecks: boolean): boolean {
    return this.#counts.commands > 0 || (countsChecks && this.#counts.checks > 0)
  }
}
