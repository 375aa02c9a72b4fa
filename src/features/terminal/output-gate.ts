// A figure's script has run to its end before it is played. The gate keeps its output from the terminal until the picture gets there.
import type { TerminalOutput } from '#workers/contract/terminal.ts'

type Terminals = {
  readonly print: (output: TerminalOutput) => void
  readonly clear: () => void
  /** All output of the run so far. */
  readonly history: () => readonly TerminalOutput[]
}

export class OutputGate {
  readonly #terminals: Terminals
  #held: TerminalOutput[] = []
  #untilMs = Number.POSITIVE_INFINITY
  #printedMs = 0

  constructor(terminals: Terminals) {
    this.#terminals = terminals
  }

  add(output: TerminalOutput): void {
    this.#held.push(output)
    this.#flush()
  }

  /** Prints up to this virtual time. Going back clears the terminals and prints again from the start. */
  showUntil(untilMs: number): void {
    if (untilMs === this.#untilMs) return
    this.#untilMs = untilMs
    if (untilMs < this.#printedMs) {
      this.reset()
      this.#terminals.clear()
      this.#held = [...this.#terminals.history()]
    }
    this.#flush()
  }

  /** For a new worker, which sends all output again. */
  reset(): void {
    this.#held = []
    this.#printedMs = 0
  }

  #flush(): void {
    for (let [next] = this.#held; next && (next.atMs ?? 0) <= this.#untilMs; [next] = this.#held) {
      this.#held.shift()
      this.#printedMs = next.atMs ?? this.#printedMs
      this.#terminals.print(next)
    }
  }
}
