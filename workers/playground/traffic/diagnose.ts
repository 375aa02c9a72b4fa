// Diagnoses a failed request, by combining what its client saw with what the trace shows.

import type { RequestFailure } from '../../contract/traffic.ts'
import type { Sighting } from './request-tracker.ts'

/** What the client saw of a failed request. `status` is 0 if it got no response. */
export type Symptom = {
  readonly status: number
  readonly error: string
  /** Set if the client itself can tell. */
  readonly cause?: 'tls' | 'redirect-loop'
  readonly assumed?: RequestFailure['assumed'] | undefined
}

/** Names the cause of a failed request, and the stage at which it stopped. */
export function diagnose(
  { status, error, cause: known, assumed }: Symptom,
  { pods, machine, stop, gateway }: Sighting,
  hasProxy: boolean,
  lacksBackend = false,
): RequestFailure {
  const backend = pods[hasProxy ? 1 : 0]
  const found = (cause: RequestFailure['cause'], stage: RequestFailure['stage']): RequestFailure => ({
    cause,
    // Whatever happens before a proxy has chosen a backend is a failure of the Ingress or Gateway.
    stage: hasProxy && !backend && cause !== 'no-endpoints' ? 'entry' : stage,
    machine: stop?.machine ?? machine,
    error,
  })
  const pod = backend ?? pods[0]
  if (known) return found(known, 'pod')
  if (assumed) return { ...found('dependency', 'pod'), assumed }
  if (lacksBackend && !hasProxy && !pod) return found('no-backend', 'service')
  switch (stop?.type) {
    case undefined:
      if (status === 0) return found('timeout', 'pod')
      if (backend) return found(status === 503 ? 'overloaded' : 'http-error', 'pod')
      if (status === 503) return found(lacksBackend ? 'no-backend' : 'no-endpoints', 'service')
      return found(status === 404 && hasProxy ? 'no-route' : 'http-error', 'service')
    case 'lost':
      return pod ? found('node-unreachable', 'network') : { ...found('node-unreachable', 'service'), isAtEntry: true }
    case 'reset':
      return found('reset', 'pod')
    case 'policy-deny':
      return { ...found('policy', 'network'), policy: stop.values['policy'] ?? '' }
    case 'no-listener':
    case 'other-address':
      if (!pod) return found('dropped', 'service')
      return found(pod.isTerminating ? 'pod-terminating' : 'not-listening', 'pod')
    default:
      if (pod?.isTerminating) return found('pod-terminating', 'pod')
      // The next hop, the pod's node, does not answer ARP. Any other gateway means a wrong route.
      if (pod && stop?.type === 'no-host' && pod.node !== stop.machine && (!gateway || gateway === pod.nodeAddress))
        return { ...found('node-unreachable', 'network'), machine: pod.node }
      if (!pod && stop?.type === 'rule-reject' && isFromKubeProxy(stop.values['chain'] ?? ''))
        return found('no-endpoints', hasProxy ? 'entry' : 'service')
      return found('dropped', pod ? 'network' : 'service')
  }
}

export function mayBeOverload({ cause, assumed }: RequestFailure): boolean {
  return cause === 'overloaded' || cause === 'timeout' || /^(status 503|i\/o timeout)$/.test(assumed?.reason ?? '')
}

/** The chains in which the iptables, IPVS and nftables modes reject a Service without endpoints. */
function isFromKubeProxy(chain: string): boolean {
  return /^(KUBE-|IPVS$|@|reject-chain$)/.test(chain)
}
