// The requests that a rehearsal sends to the application's HTTP Services. They skip cluster DNS, because where this cluster happens
// to run CoreDNS says nothing about the application.
import type { Service } from '../../apis/core/types.ts'
import type { TrafficFault } from '../../contract/fault.ts'
import type { FailureCause } from '../../contract/traffic.ts'
import type { FlowLog } from '../traffic/flow-log.ts'
import { tcpPortOf } from '../traffic/service-port.ts'
import type { LiveRun } from './settle.ts'

export type TrafficCount = { readonly total: number; readonly failed: number; readonly mainCause?: FailureCause }

/** ZooKeeper, MySQL, PostgreSQL, AMQP, Redis, Cassandra, Kafka, memcached and MongoDB. */
const otherProtocolPorts = [2181, 3306, 5432, 5672, 6379, 9042, 9092, 11_211, 27_017]
/** Longer than a request's timeout. */
const trialMs = 3000
const maxPerService = 5

export class RehearsalTraffic {
  /** Services whose requests failed before the scenario, as under a NetworkPolicy. They get none. */
  readonly unreachable: Service[] = []
  readonly #run: LiveRun
  readonly #flows: FlowLog[] = []
  #fromMs = 0

  constructor(run: LiveRun) {
    this.#run = run
  }

  /** Shares `perSecond` among the Services. Traffic that the user has started keeps its settings. */
  async start(services: readonly Service[], perSecond: number): Promise<void> {
    const { playground, simulation } = this.#run
    const targets = services.filter(isHttp)
    const flowTo = (service: Service): FlowLog | undefined =>
      playground.trafficFlows.findLast(({ fault }) => fault.target === targetOf(service) && fault.perSecond > 0)
    const rate = Math.min(maxPerService, Math.max(0.5, Math.floor(perSecond / targets.length)))
    for (const service of targets) {
      const fault: TrafficFault = { type: 'traffic', target: targetOf(service), perSecond: rate, skipsDns: true }
      if (!flowTo(service)) await playground.chaos(fault)
    }
    const startMs = simulation.agenda.nowMs
    await playground.runUntil(startMs + trialMs)
    this.#fromMs = simulation.agenda.nowMs
    for (const service of targets) {
      const flow = flowTo(service)
      if (flow && flow.totalsBetween(startMs, this.#fromMs).succeeded > 0) this.#flows.push(flow)
      else if (flow) {
        this.unreachable.push(service)
        await playground.chaos({ ...flow.fault, perSecond: 0 })
      }
    }
  }

  /** Of the requests that were sent since `start` resolved, and have finished. */
  count(): TrafficCount {
    const causes = new Map<string, number>()
    let [total, failed] = [0, 0]
    for (const flow of this.#flows) {
      const totals = flow.totalsBetween(this.#fromMs, this.#run.simulation.agenda.nowMs)
      total += totals.succeeded + totals.failed
      failed += totals.failed
      for (const [cause, count] of Object.entries(totals.causes)) causes.set(cause, (causes.get(cause) ?? 0) + count)
    }
    const [main] = [...causes].sort((a, b) => b[1] - a[1])
    return { total, failed, ...(main && { mainCause: main[0] as FailureCause }) }
  }

  /** The target with the most failures. */
  worstTarget(): string | undefined {
    const failed = (flow: FlowLog): number => flow.totalsBetween(this.#fromMs, Number.POSITIVE_INFINITY).failed
    return this.#flows.toSorted((a, b) => failed(b) - failed(a))[0]?.fault.target
  }
}

export function targetOf({ metadata }: Service): string {
  return `service/${metadata.namespace}/${metadata.name}`
}

export function isHttp(service: Service): boolean {
  const port = tcpPortOf(service)
  return (
    port !== undefined &&
    !otherProtocolPorts.includes(port.port) &&
    !otherProtocolPorts.includes(Number(port.targetPort))
  )
}
