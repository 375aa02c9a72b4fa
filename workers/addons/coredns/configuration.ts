// Serves what the Corefile says, and reloads it. Unlike CoreDNS: the log shows no digest of the configuration.

import type { Dns, DnsRequest, DnsResponse } from '../../protocols/dns.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { ClusterCache } from './cluster-names.ts'
import { CorefileError, isInZone, notSimulated, parseCorefile } from './corefile.ts'
import { LoopDetector } from './forward.ts'
import type { Ports } from './ports.ts'
import { queryLine } from './query-log.ts'
import { Server } from './server-block.ts'

/** Half of the reload plugin's interval. */
const reloadMs = 15_000
const maxAliases = 8

export class Configuration {
  readonly #host: Host
  readonly #path: string
  readonly #connect: () => ClusterCache | string
  #text: string
  #servers: readonly Server[] = []
  /** Longest first. */
  #zones: readonly { readonly server: Server; readonly zone: string }[] = []
  #loops: readonly LoopDetector[] = []
  #reloads = false
  /** The Corefile's error, if any. */
  #problem: string | undefined

  /** `connect` is called only for the kubernetes plugin. A string is the reason why that failed. */
  constructor(host: Host, path: string, text: string, connect: () => ClusterCache | string) {
    this.#host = host
    this.#path = path
    this.#text = text
    this.#connect = connect
    this.#read(text)
  }

  get problem(): string | undefined {
    return this.#problem
  }

  get usesCluster(): boolean {
    return this.#servers.some((server) => server.all('kubernetes').length > 0)
  }

  get ports(): Ports {
    const first = (name: string) => this.#servers.flatMap((server) => server.all(name))[0]
    const portOf = (name: string, fallback: number) => {
      const directive = first(name)
      return directive && (Number(directive.args[0]?.split(':').at(-1)) || fallback)
    }
    const [, lameduck = ''] = first('health')?.lines.find(([word]) => word === 'lameduck') ?? []
    return {
      dns: [...new Set(this.#servers.map(({ block }) => block.port))],
      health: portOf('health', 8080),
      ready: portOf('ready', 8181),
      metrics: portOf('prometheus', 9153),
      lameduckMs: (Number.parseFloat(lameduck) || 0) * 1000,
    }
  }

  /** Call this once the ports are open. */
  detectLoops(): void {
    this.#loops = this.#servers
      .filter((server) => server.all('loop').length > 0)
      .map(({ block }) => new LoopDetector(this.#host, block.zones[0] ?? '', block.port))
  }

  /** The file may have changed. */
  noteChange(onReload: () => void): void {
    if (this.#reloads || !this.#servers.some((server) => server.all('reload').length > 0)) return
    this.#reloads = true
    this.#host.clock.after(reloadMs, () => this.#reload(onReload))
  }

  serve(
    { request, peer }: Pick<ServerExchange<Dns>, 'request' | 'peer'>,
    port: number,
    respond: (response: DnsResponse) => void,
  ): void {
    const name = request.question.toLowerCase().replace(/\.$/, '')
    const [client = ''] = peer.address.split(':')
    for (const loop of this.#loops)
      loop.see(name, client, () => this.#serverFor(name, port)?.forwarderOf(name)?.reportLoop())
    this.#resolve(name, request.type, port, 0, (response) => {
      if (this.#serverFor(name, port)?.all('log').length)
        this.#host.stdio.stdout(queryLine({ ...request, question: name }, response, client, this.#host.random))
      respond(response)
    })
  }

  #resolve(
    name: string,
    type: DnsRequest['type'],
    port: number,
    aliases: number,
    done: (response: DnsResponse) => void,
  ): void {
    const server = this.#serverFor(name, port)
    if (!server || aliases > maxAliases) return done({ rcode: 'REFUSED', answers: [] })
    server.resolve(name, type, (target, followed) => this.#resolve(target, type, port, aliases + 1, followed), done)
  }

  /** The server of the longest zone that the name lies in. */
  #serverFor(name: string, port: number): Server | undefined {
    return this.#zones.find(({ server, zone }) => server.block.port === port && isInZone(name, zone))?.server
  }

  #reload(onReload: () => void): void {
    this.#reloads = false
    const text = this.#host.disk.readText(this.#path) ?? ''
    if (text === this.#text) return
    this.#text = text
    const { stdout } = this.#host.stdio
    stdout('[INFO] Reloading\n')
    this.#read(text)
    if (this.#problem !== undefined)
      return stdout(
        `[ERROR] Restart failed: ${this.#problem}\n[ERROR] plugin/reload: Corefile changed but reload failed: ${this.#problem}\n`,
      )
    stdout('[INFO] Reloading complete\n')
    onReload()
  }

  /** The previous configuration stays if the new text is invalid. */
  #read(text: string): void {
    try {
      const blocks = parseCorefile(text)
      const connect = (): ClusterCache => {
        const cache = this.#connect()
        if (typeof cache === 'string') throw new CorefileError(cache)
        return cache
      }
      this.#servers = blocks.map((block) => new Server(this.#host, block, connect))
      this.#zones = this.#servers
        .flatMap((server) => server.block.zones.map((zone) => ({ server, zone })))
        .sort((a, b) => b.zone.length - a.zone.length)
      this.#problem = undefined
      for (const name of notSimulated(blocks))
        reportNoEffect(this.#host, `plugin/${name}`, (text) => this.#host.stdio.stdout(`[WARNING] ${text}\n`))
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      this.#problem = error.message
    }
  }
}
