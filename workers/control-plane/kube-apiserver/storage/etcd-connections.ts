// TLS handshakes with the members of etcd. A member is verified once, and again after its connection breaks.
import { loadCaBundle, loadKeyPair } from '#workers/component-base/files.ts'
import { klog } from '#workers/component-base/klog.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import { serverCertificateError } from '#workers/lib/x509/verify.ts'
import type { Etcd } from '#workers/protocols/etcd.ts'
import type { Host } from '#workers/simulation/host.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'

const logIntervalMs = 2000

export class EtcdConnections {
  /** Addresses with an established connection. */
  readonly established = new Set<string>()
  /** The URLs of --etcd-servers by address. */
  readonly urls: ReadonlyMap<string, string>
  readonly #host: Host
  readonly #flags: Flags
  #certificate = ''
  #authorities = ''
  #nextLogMs = 0

  constructor(host: Host, flags: Flags) {
    this.#host = host
    this.#flags = flags
    this.urls = new Map(flags.all('etcd-servers').map((url) => [hostOf(url).replace(/^localhost:/, '127.0.0.1:'), url]))
  }

  /** Throws a ConfigError. */
  loadCertificates(): void {
    const flags = this.#flags
    this.#certificate = loadKeyPair(this.#host, flags.string('etcd-certfile'), flags.string('etcd-keyfile')) ?? ''
    this.#authorities = loadCaBundle(this.#host, flags.string('etcd-cafile')) ?? ''
  }

  connect(address: string, connected: () => void, failed: (error: NetworkError) => void): void {
    const { network, clock } = this.#host
    const url = this.urls.get(address) ?? ''
    const tls = url.startsWith('https:') || (!url.startsWith('http:') && this.#authorities !== '')
    const fail = (reason: string) => {
      this.#log(address, reason)
      failed(new NetworkError('refused', reason))
    }
    network.ask<Etcd>(
      'etcd',
      address,
      { type: 'connect', tls, caller: { tls, certificate: this.#certificate } },
      ({ result }) => {
        if (result.type === 'error') return fail(result.message)
        const handshake = { serverName: hostOf(url).replace(/:\d+$/, ''), authorities: this.#authorities }
        const error =
          tls && result.type === 'connect' && serverCertificateError(result.certificate, handshake, clock.unixMs())
        if (error) return fail(`transport: authentication handshake failed: ${error}`)
        this.established.add(address)
        connected()
      },
      (error) => fail(`transport: Error while dialing: ${error.message}`),
    )
  }

  #log(address: string, reason: string): void {
    const nowMs = this.#host.clock.nowMs()
    if (nowMs < this.#nextLogMs) return
    this.#nextLogMs = nowMs + logIntervalMs
    const target = `{Addr: "${address}", ServerName: "${address}", }`
    klog(
      this.#host,
      'W',
      'logging.go:55',
      `[core] grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = ${JSON.stringify(reason)}`,
    )
  }
}

function hostOf(url: string): string {
  return url.replace(/^https?:\/\/|\/$/g, '')
}
