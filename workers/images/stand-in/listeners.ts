// The ports of a stand-in. Unless they are described, it opens those that its pod expects, and warns about each one that
// neither the container nor its image declares: there the real image might refuse the connection.

import { localClusters } from '#common/recording/local-clusters.ts'
import { markPortsAsGuessed } from '../../os/net/guessed-ports.ts'
import {
  type Http,
  type HttpResponse,
  isAssumedRequest,
  standInFactsHeader,
  standInHeader,
} from '../../protocols/http.ts'
import type { Host, Listener, ServerExchange } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { otherOfficialNames } from '../../well-known/official-names.ts'
import { describesCalls, type StandInBehavior } from '../../well-known/stand-in-behavior.ts'
import type { ContainerContext } from '../behavior.ts'
import { clientOf, listenUdp } from '../serve.ts'
import { AssumedCalls } from './assumed-calls.ts'
import { hopsHeader, makeCalls } from './calls.ts'
import { standInFacts } from './facts.ts'
import { loopbackReason } from './loopback.ts'
import { knownFailure, planResponse } from './responses.ts'

/** Opened while nothing names a port, because first labs call a pod before they introduce Services. */
const commonPorts = [80, 3000, 5000, 8000, 8080]

export class Listeners {
  readonly #host: Host
  readonly #context: ContainerContext
  readonly #behavior: StandInBehavior
  readonly #reason: string | undefined
  readonly #declared: readonly number[]
  readonly #open = new Map<number, Listener>()
  #address: string | undefined
  #isGuessing = false
  #isClosed = false
  #hasAdvised = false
  #inFlight = 0
  #onIdle: (() => void) | undefined
  #assumed: AssumedCalls | undefined

  /** `reason` says why a program of a modeled image does not run. */
  constructor(host: Host, context: ContainerContext, behavior: StandInBehavior, reason: string | undefined) {
    this.#reason = reason
    this.#host = host
    this.#context = context
    this.#behavior = behavior
    const fromEnvironment = context.config.envs.flatMap(({ key, value }) =>
      key === 'PORT' && /^[1-9]\d{0,3}$/.test(value) ? [Number(value)] : [],
    )
    this.#declared = behavior.ports ?? [...context.ports, ...fromEnvironment]
  }

  /** Whether neither a description nor the pod names a port. */
  get isGuessing(): boolean {
    return this.#isGuessing
  }

  open(mayGuess: boolean): void {
    const host = this.#host
    const { ports, expectations } = this.#context.config
    const loopback = this.#behavior.ports ? undefined : loopbackReason(host, this.#context)
    if (loopback) {
      this.#address = '127.0.0.1'
      this.#context.log(
        'stderr',
        `With "${loopback}", the program listens only on 127.0.0.1, and so does the stand-in.\n`,
      )
    }
    for (const port of this.#declared)
      if (this.#listen(port)) this.#context.log('stdout', `Listening on port ${port}\n`)
    if (this.#behavior.ports) return
    markPortsAsGuessed(host, this.#context)
    this.expect(expectations?.ports ?? [])
    for (const { containerPort, protocol } of ports) if (protocol === 'UDP') listenUdp(host, containerPort, () => '')
    if (!mayGuess || this.#open.size + ports.length > 0) return
    this.#isGuessing = true
    // A guess must not take a port from the node or from another container. A container outside a pod has no expectations.
    const { exposedPorts = [] } = this.#context
    const isAlone = expectations ? expectations.isOnlyContainer : exposedPorts.length > 0
    if (!isAlone || host.address === host.machine.address)
      return this.#context.log('stderr', 'The container declares no port, so the stand-in listens on none.\n')
    const guessed = [...new Set([...exposedPorts, ...commonPorts])]
    for (const port of guessed) this.#listen(port)
    this.#context.log('stderr', `The container declares no port, so the stand-in listens on ${guessed.join(', ')}.\n`)
  }

  /** Opens the ports of probes and Services. They replace the common ones. */
  expect(ports: readonly number[]): void {
    if (ports.length === 0 || this.#isClosed) return
    if (this.#isGuessing) this.#closeAll()
    this.#isGuessing = false
    for (const port of ports) {
      if (!this.#listen(port)) continue
      this.#context.log('stdout', `Listening on port ${port}\n`)
      this.#warn(port, 'listens on it because a probe or a Service uses it')
    }
  }

  /** Accepts no more connections, and calls `done` when the requests in progress are finished. */
  drain(done: () => void): void {
    this.#isClosed = true
    this.#closeAll()
    if (this.#inFlight === 0) done()
    else this.#onIdle = done
  }

  #closeAll(): void {
    for (const listener of this.#open.values()) listener.close()
    this.#open.clear()
  }

  #warn(port: number, guess: string): void {
    const { exposedPorts = [] } = this.#context
    if (exposedPorts.includes(port)) return
    const exposed = exposedPorts.length > 0 ? `, and its image exposes ${exposedPorts.join(', ')}` : ''
    const declared = this.#declared.length > 0 ? `only ${[...new Set(this.#declared)].join(', ')}` : 'none'
    this.#context.warn(
      'StandInUndeclaredPort',
      `Port ${port} is not declared: the container declares ${declared}${exposed}. The stand-in ${guess}, but the real image may refuse the connection.`,
    )
  }

  /** False if the port is taken. */
  #listen(port: number): boolean {
    try {
      this.#open.set(
        port,
        this.#host.network.listen<Http>('http', port, (exchange) => this.#serve(port, exchange), this.#address),
      )
      return true
    } catch (error) {
      if (error instanceof NetworkError) return false
      throw error
    }
  }

  #buildAdvice(): string {
    const { exposedPorts, config } = this.#context
    // Only a built or loaded image has this list.
    if (exposedPorts || this.#hasAdvised) return ''
    if (otherOfficialNames.has(config.image.replace(/^(docker\.io\/)?(library\/)?|[:@].*/g, ''))) return ''
    const { name, address } = this.#host.machine
    const command = `docker build -t ${config.image} .`
    if (name === 'laptop') return ` If you have its Dockerfile, build it: ${command}`
    // Always, the default for :latest, would pull the stand-in over the loaded image.
    const build = ` If you have its Dockerfile, build and load it, then recreate the pods with "imagePullPolicy: IfNotPresent": ${command}`
    if (!address.startsWith(`${localClusters.kind.subnet}.`)) return `${build} && minikube image load ${config.image}`
    return `${build} && kind load docker-image ${config.image} --name ${name.replace(/-(control-plane|worker\d*)$/, '')}`
  }

  /** For the person who gets a made-up response. */
  #note(port: number): string {
    const { exposedPorts = [] } = this.#context
    const declared = [...new Set([...this.#declared, ...exposedPorts])]
    const advice = this.#reason ?? `An ImageDescription can define other responses.${this.#buildAdvice()}`
    return declared.length === 0 || declared.includes(port)
      ? advice
      : `Port ${port} is a guess: the container declares only ${declared.join(', ')}, so the real image may refuse the connection. ${advice}`
  }

  #respondAsStandIn(exchange: ServerExchange<Http>, response: HttpResponse): void {
    const [host, context] = [this.#host, this.#context]
    const { method, path, headers } = exchange.request
    const agent = headers['user-agent'] ?? ''
    // Probes and assumed calls would bury the other requests. One without a host only asks whether this is a stand-in.
    if (headers['host'] && !agent.startsWith('kube-probe/') && !isAssumedRequest(exchange.request)) {
      context.log('stdout', `The stand-in received ${method} ${path} from ${clientOf(exchange)}\n`)
      this.#hasAdvised ||= /^(curl|Wget)/.test(agent)
    }
    const facts = agent.endsWith(' Wheelhouse') && { [standInFactsHeader]: JSON.stringify(standInFacts(host, context)) }
    exchange.respond({ ...response, headers: { ...response.headers, ...facts } })
  }

  #serve(port: number, exchange: ServerExchange<Http>): void {
    const host = this.#host
    const { request } = exchange
    if (this.#isGuessing) this.#warn(port, 'responded on it because it is a common port')
    const { response, calls } = planResponse(host, this.#behavior, request, this.#context.image, this.#note(port))
    if (response.headers[standInHeader]) return this.#serveUndescribed(exchange, response)
    if (calls.length === 0) return exchange.respond(response)
    this.#whileInFlight(async () => {
      const problem = await makeCalls(host, calls, Number(request.headers[hopsHeader]) || 0)
      if (problem) host.stdio.error(`error: ${request.method} ${request.path}: ${problem}\n`)
      exchange.respond(problem ? knownFailure(`bad gateway: ${problem}\n`, 502) : response)
    })
  }

  #serveUndescribed(exchange: ServerExchange<Http>, response: HttpResponse): void {
    const { passed, load } = exchange.request
    const calls = this.#context.config.expectations?.calls ?? []
    if (!passed || calls.length === 0 || describesCalls(this.#behavior))
      return this.#respondAsStandIn(exchange, response)
    const assumed = (this.#assumed ??= new AssumedCalls(this.#host, this.#context))
    this.#whileInFlight(async () =>
      this.#respondAsStandIn(exchange, (await assumed.make(calls, passed, load)) ?? response),
    )
  }

  #whileInFlight(task: () => Promise<void>): void {
    this.#inFlight++
    this.#host.spawn(async () => {
      await task()
      if (--this.#inFlight === 0) this.#onIdle?.()
    })
  }
}
