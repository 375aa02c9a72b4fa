// A command typed behind ssh is standard input to the terminal's own command. This gives that input the command's exit code.

import type { Trace } from '../../simulation/trace.ts'
import { type PromptReport, promptTopic } from '../../well-known/prompt-report.ts'

/** Input that a program other than a shell reads never gets a result, and is forgotten after this many more. */
const maxPending = 200

type Pending = { readonly lastLine: string; readonly record: (code: number) => void }

export class PromptResults {
  #pending: readonly Pending[] = []

  constructor(trace: Trace) {
    trace.subscribe((record) => {
      if (record.type === 'state' && record.source.endsWith(`/${promptTopic}`))
        this.#settle(record.state as PromptReport)
    })
  }

  /** Calls `record` when the command that ends with the last line of `text` has ended. */
  expect(text: string, record: Pending['record']): void {
    this.#pending = [...this.#pending.slice(1 - maxPending), { lastLine: lastLineOf(text), record }]
  }

  #settle({ command, code }: PromptReport): void {
    const found = this.#pending.findLast(({ lastLine }) => lastLine === lastLineOf(command))
    this.#pending = this.#pending.filter((one) => one !== found)
    found?.record(code)
  }
}

function lastLineOf(text: string): string {
  return text.trim().split('\n').at(-1)?.trim() ?? ''
}
