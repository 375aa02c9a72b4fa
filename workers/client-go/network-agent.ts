// What the agents of network add-ons have in common.
import type { Node } from '../apis/core/types.ts'
import { nodes } from '../apis/resources.ts'
import { ConfigError } from '../component-base/run.ts'
import type { Http } from '../protocols/http.ts'
import type { Host, Program } from '../simulation/host.ts'
import { isRetriable } from './controller.ts'
import { inClusterConfig } from './kubeconfig.ts'
import { isApiError, RestClient } from './rest-client.ts'

/** A program with an API client. It logs a configuration or API error that reaches the top, and exits with 1. */
export function agent(
  name: string,
  logFatal: (host: Host, message: string) => void,
  main: (host: Host, client: RestClient) => Promise<unknown>,
): Program {
  return async (host) => {
    let client: RestClient | undefined
    try {
      client = new RestClient(host, { ...inClusterConfig(host), userAgent: name, qps: 0 })
      return await main(host, client)
    } catch (error) {
      if (client && !isRetriable(error) && !(error instanceof ConfigError)) throw error
      logFatal(host, (error as Error).message)
      return 1
    }
  }
}

export function ignoreExisting(error: unknown): undefined {
  if (!isApiError(error, 'AlreadyExists')) throw error
  return undefined
}

/** Responds to every path with 200 or 503. */
export function serveHealth(host: Host, port: number, isHealthy: (path: string) => boolean, address?: string): void {
  host.network.listen<Http>(
    'http',
    port,
    (exchange) => {
      const isOk = isHealthy(exchange.request.path)
      exchange.respond({
        status: isOk ? 200 : 503,
        headers: { 'content-type': 'text/plain' },
        body: isOk ? 'ok\n' : 'not ready\n',
      })
    },
    address,
  )
}

export async function annotateNode(
  client: RestClient,
  node: string,
  annotations: Readonly<Record<string, string>>,
): Promise<void> {
  await client.patch(nodes, '', node, 'strategic-merge', { metadata: { annotations } }, 'status')
}

/** Annotates the node and sets its NetworkUnavailable condition to False. */
export async function reportNetworkUp(
  host: Host,
  client: RestClient,
  node: string,
  plugin: string,
  annotations: Readonly<Record<string, string>>,
): Promise<void> {
  const now = host.clock.timestamp()
  const condition = {
    type: 'NetworkUnavailable',
    status: 'False',
    reason: `${plugin}IsUp`,
    message: `${plugin} is running on this node`,
    lastHeartbeatTime: now,
    lastTransitionTime: now,
  }
  await client.patch(
    nodes,
    '',
    node,
    'strategic-merge',
    { metadata: { annotations }, status: { conditions: [condition] } },
    'status',
  )
}

export function internalAddress(node: Node | undefined): string | undefined {
  return node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
}
