// The files and commands that an awk program reads and writes by name. A command runs to its end at once when it is read,
// and when it is closed if it is written to.
import type { StartOptions } from '#workers/simulation/host.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import type { Context } from '../context.ts'
import { LineReader } from '../line-reader.ts'
import { startChild } from '../process/child.ts'

export class Streams {
  readonly #io: Context
  readonly #files = new Set<string>()
  readonly #pipes = new Map<string, string>()
  readonly #readers = new Map<string, { readonly reader: LineReader; readonly code: number }>()

  constructor(io: Context) {
    this.#io = io
  }

  write(name: string, operator: '>' | '>>' | '|', text: string): void {
    if (operator === '|') return void this.#pipes.set(name, (this.#pipes.get(name) ?? '') + text)
    const appends = operator === '>>' || this.#files.has(name)
    this.#io.must(`fatal: cannot redirect to \`${name}'`, () =>
      this.#io.write(name === '-' ? '/dev/stdout' : name, text, appends),
    )
    this.#files.add(name)
  }

  /** Undefined if the file cannot be read. */
  async reader(name: string, isCommand: boolean): Promise<LineReader | undefined> {
    if (!this.#readers.has(name)) {
      let output = ''
      const code = isCommand ? await this.run(name, { stdout: (text) => void (output += text) }) : 0
      const reader = isCommand ? new LineReader(output) : attempt(() => LineReader.open(this.#io, name))
      if (reader instanceof LineReader) this.#readers.set(name, { reader, code })
    }
    return this.#readers.get(name)?.reader
  }

  async run(command: string, options: StartOptions & { readonly input?: string } = {}): Promise<number> {
    const child = startChild(this.#io, ['sh', '-c', command], options)
    return child instanceof ErrnoError ? 127 : child.wait()
  }

  async close(name: string): Promise<number> {
    const [input, read] = [this.#pipes.get(name), this.#readers.get(name)]
    const wasOpen = [this.#files, this.#pipes, this.#readers].filter((open) => open.delete(name)).length > 0
    return input === undefined ? (read?.code ?? (wasOpen ? 0 : -1)) : this.run(name, { input })
  }

  async closeAll(): Promise<void> {
    for (const name of this.#pipes.keys()) await this.close(name)
  }
}
