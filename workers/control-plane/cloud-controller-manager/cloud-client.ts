// Asks the provider's API. What Kubernetes calls a cloud provider's implementation, of the one that there is here.
import { RetryLater } from '../../client-go/controller.ts'
import type { CloudInstance, CloudLoadBalancer, CloudLoadBalancerSpec } from '../../protocols/cloud.ts'
import type { Http } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'

const timeoutMs = 10_000

/** Where the provider's API is (`203.0.113.20:80`), or what is wrong with what the program was told. */
export function readCloudConfig(host: Host, provider: string, file: string): string | Error {
  if (provider !== 'harbour') return new Error(`unknown cloud provider ${JSON.stringify(provider)}`)
  const text = host.disk.readText(file)
  if (text === undefined) return new Error(`open ${file}: no such file or directory`)
  const [, endpoint] = /^\s*endpoint\s*=\s*http:\/\/(\S+?)\/?\s*$/m.exec(text) ?? []
  if (endpoint === undefined) return new Error(`no endpoint in ${file}`)
  return endpoint.includes(':') ? endpoint : `${endpoint}:80`
}

export class CloudClient {
  readonly #host: Host
  readonly #endpoint: string

  constructor(host: Host, endpoint: string) {
    this.#host = host
    this.#endpoint = endpoint
  }

  /** The machine of that name; undefined when the provider has none. */
  findInstance(name: string): Promise<CloudInstance | undefined> {
    return this.#ask('GET', `/v1/instances/${name}`)
  }

  findLoadBalancer(name: string): Promise<CloudLoadBalancer | undefined> {
    return this.#ask('GET', balancerPath(name))
  }

  async ensureLoadBalancer(name: string, spec: CloudLoadBalancerSpec): Promise<CloudLoadBalancer> {
    const made = await this.#ask<CloudLoadBalancer>('PUT', balancerPath(name), spec)
    if (!made) throw new RetryLater('the provider has no load balancers')
    return made
  }

  /** Has it lead to these from now on; undefined when there is no such load balancer. */
  updateLoadBalancer(name: string, instances: readonly string[]): Promise<CloudLoadBalancer | undefined> {
    return this.#ask('PUT', `${balancerPath(name)}/instances`, instances)
  }

  async deleteLoadBalancer(name: string): Promise<void> {
    await this.#ask('DELETE', balancerPath(name))
  }

  /** Undefined: there is no such thing. What the provider refuses is worth another try later on. */
  async #ask<T>(method: string, path: string, body?: unknown): Promise<T | undefined> {
    const headers = { host: this.#endpoint, 'content-type': 'application/json' }
    const request = { method, path, headers, body: body === undefined ? '' : JSON.stringify(body) }
    const response = await this.#host.network.call<Http>('http', this.#endpoint, request, { timeoutMs })
    if (response.status === 404) return undefined
    const value = JSON.parse(response.body)
    if (response.status >= 300) throw new RetryLater(value.message)
    return value
  }
}

function balancerPath(name: string): string {
  return `/v1/load-balancers/${name}`
}

/** `harbour:///north-1a/i-0a1b2c3d`, as nodes have it. */
export function providerId({ zone, id }: CloudInstance): string {
  return `harbour:///${zone}/${id}`
}
