// A command in a container, or its main process, as a client outside has it: what goes in and out, whatever carries it.
import type { StreamChunk } from '../../workers/protocols/kube-api.ts'
import { BytesAsText } from './bytes-as-text.ts'
import type { Gateway } from './gateway.ts'
import { Terminal } from './terminal.ts'

type CommandClient = { send(chunk: StreamChunk): void; close(): void }

export class RemoteCommand {
  readonly #client: CommandClient
  readonly #upload: (text: string) => void
  readonly #stdin = new BytesAsText()
  readonly #terminal: Terminal | undefined

  /** `id` is the number of the request, `path` what it asked for. */
  constructor(world: Gateway, id: number, path: string, client: CommandClient) {
    this.#client = client
    this.#upload = (text) => world.upload(id, 'stdin', text)
    if (isAskedFor('stdin', path) && isAskedFor('tty', path))
      this.#terminal = new Terminal({
        typed: this.#upload,
        shown: (text) => client.send({ channel: 'stdout', text }),
        interrupted: () => client.close(),
      })
  }

  print(chunk: StreamChunk): void {
    if (this.#terminal && chunk.channel === 'stdout') this.#terminal.print(chunk.text)
    else this.#client.send(chunk)
  }

  receive(bytes: Buffer): void {
    this.#type(this.#stdin.push(bytes))
  }

  /** The client sends no more. */
  end(): void {
    this.#type(this.#stdin.end())
    this.#upload('')
  }

  /** An empty upload would be the end of the input. */
  #type(text: string): void {
    if (text === '') return
    if (this.#terminal) this.#terminal.receive(text)
    else this.#upload(text)
  }
}

/** Whether a stream, or a terminal, was asked for in the query. */
export function isAskedFor(name: string, path: string): boolean {
  return ['true', '1'].includes(new URLSearchParams(path.split('?', 2)[1]).get(name) ?? '')
}
