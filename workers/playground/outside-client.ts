// Represents an external client, such as a real kubectl through `npm run serve`, inside the simulation. It is a program
// on the laptop whose requests travel to the API server like any others. HTTP is handled outside it.
import type { OutsideRequest } from '../contract/recording.ts'
import type { KubeApi, KubeApiRequest, KubeApiResponse, StreamChunk, WatchEvent } from '../protocols/kube-api.ts'
import type { ClientStream, Host } from '../simulation/host.ts'
import type { NetworkError } from '../simulation/network-error.ts'
import type { Process } from '../simulation/process.ts'
import type { Simulation } from '../simulation/simulation.ts'
import type { Input } from './recorder.ts'

export type OutsideInput = Extract<Input, { readonly id: number }>

/** The callbacks for a request. A replayed request has none. */
export type OutsideHandlers = {
  onResponse(response: KubeApiResponse): void
  onEvent(event: WatchEvent | StreamChunk): void
  /** Called when the exchange ends, with the error if it did not end cleanly. */
  onEnd(error: Pick<NetworkError, 'message'> | undefined): void
}

const program = 'kubectl (outside)'
const laptopIsOff = { message: 'the laptop is off' }

export class OutsideClient {
  readonly #simulation: Simulation
  readonly #server: string
  readonly #streams = new Map<number, ClientStream<KubeApi>>()
  #process: Process | undefined
  #host: Host | undefined
  /** Requests that wait for the program to start. */
  #waiting: ((host: Host) => void)[] = []

  /** `server` is the API server's address, `ip:port`. */
  constructor(simulation: Simulation, server: string) {
    this.#simulation = simulation
    this.#server = server
  }

  perform(input: OutsideInput, handlers?: OutsideHandlers): void {
    if (input.type === 'request') this.send(input.id, input.request, handlers)
    else if (input.type === 'upload') this.upload(input.id, input.channel, input.text)
    else this.hangUp(input.id)
  }

  send(id: number, request: OutsideRequest, handlers?: OutsideHandlers): void {
    this.#input('request', `${request.method} ${request.path}`, () => {
      if (!this.#start()) return handlers?.onEnd(laptopIsOff)
      if (this.#host) this.#send(this.#host, id, request, handlers)
      else this.#waiting.push((host) => this.#send(host, id, request, handlers))
    })
  }

  upload(id: number, channel: string, text: string): void {
    const stream = this.#streams.get(id)
    if (stream) this.#input('upload', '', () => stream.upload({ channel, text } as KubeApi['upload']))
  }

  hangUp(id: number): void {
    const stream = this.#streams.get(id)
    this.#streams.delete(id)
    if (stream) this.#input('hang-up', '', () => stream.close())
  }

  #send(host: Host, id: number, request: OutsideRequest, handlers: OutsideHandlers | undefined): void {
    const onResponse = (response: KubeApiResponse) => handlers?.onResponse(response)
    if (!isStream(request.path)) {
      const failed = (error: NetworkError) => handlers?.onEnd(error)
      host.network.ask<KubeApi>('kube-api', this.#server, request as KubeApiRequest, onResponse, failed)
      return
    }
    const stream = host.network.open<KubeApi>('kube-api', this.#server, request as KubeApiRequest, {
      onResponse,
      onEvent: (event) => handlers?.onEvent(event),
      onEnd: (error) => {
        this.#streams.delete(id)
        handlers?.onEnd(error)
      },
    })
    this.#streams.set(id, stream)
  }

  #input(input: string, detail: string, act: () => void): void {
    this.#simulation.input(input, detail, act)
  }

  /** Starts the program on first use, and again after the laptop was powered off. */
  #start(): boolean {
    if (this.#process?.alive) return true
    const laptop = this.#simulation.machine('laptop')
    if (!laptop?.on) return false
    this.#host = undefined
    this.#streams.clear()
    this.#waiting = []
    this.#process = laptop.start(program, async (host) => {
      this.#host = host
      for (const send of this.#waiting.splice(0)) send(host)
      await host.signal().wait()
    })
    return true
  }
}

/** Whether the response is a stream: a watch, logs, exec, attach or port-forward. */
export function isStream(path: string): boolean {
  const [plain = '', query = ''] = path.split('?')
  return /(^|&)watch=(true|1)/.test(query) || /\/(log|exec|attach|portforward)$|\/watch\//.test(plain)
}
