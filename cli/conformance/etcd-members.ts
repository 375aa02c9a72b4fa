// The etcd members of a recording, as processes on one machine. Member nK listens on the ports K2379 and K2380.
import type { Program } from '../../workers/simulation/host.ts'
import type { Machine } from '../../workers/simulation/machine.ts'
import type { Process } from '../../workers/simulation/process.ts'

const founders = ['n1', 'n2', 'n3']
/** How long the recordings waited after starting a member. */
const startMs = 3000

export class EtcdMembers {
  readonly #machine: Machine
  readonly #etcd: Program
  readonly #directory: string
  readonly #running = new Map<string, Process>()

  constructor(machine: Machine, etcd: Program, directory: string) {
    this.#machine = machine
    this.#etcd = etcd
    this.#directory = directory
  }

  startAll(): void {
    for (const name of founders) this.#start(name)
  }

  /** Performs an action that a recording describes in words. Returns the time to wait after it, in ms. */
  perform(action: string): number {
    const named = action.match(/\bn\d\b/g) ?? founders
    if (/^SIGKILL|stopped/.test(action)) {
      for (const name of named) this.#running.get(name)?.kill()
      if (/data dirs removed/.test(action)) for (const name of named) this.#removeData(name)
      return 0
    }
    if (!/start/.test(action)) throw new Error(`unknown action in an etcd recording: ${action}`)
    for (const name of named) this.#start(name)
    return startMs
  }

  #start(name: string): void {
    const isFounder = founders.includes(name)
    const cluster = (isFounder ? founders : [...founders, name]).map((one) => `${one}=${urlOf(one, 2380)}`)
    const args = [
      `--name=${name}`,
      `--data-dir=${this.#dataDirectory(name)}`,
      `--listen-client-urls=${urlOf(name, 2379)}`,
      `--advertise-client-urls=${urlOf(name, 2379)}`,
      `--listen-peer-urls=${urlOf(name, 2380)}`,
      `--initial-advertise-peer-urls=${urlOf(name, 2380)}`,
      `--initial-cluster=${cluster.join()}`,
      `--initial-cluster-state=${isFounder ? 'new' : 'existing'}`,
      '--initial-cluster-token=tok',
      // The default of etcd 3.4.
      '--pre-vote=false',
    ]
    this.#running.set(name, this.#machine.start('etcd', this.#etcd, { args }))
  }

  #removeData(name: string): void {
    this.#machine.disk.fs.removeAll(this.#dataDirectory(name))
  }

  #dataDirectory(name: string): string {
    return `${this.#directory}/${name}.etcd`
  }
}

function urlOf(name: string, port: number): string {
  return `http://127.0.0.1:${name.slice(1)}${port}`
}
