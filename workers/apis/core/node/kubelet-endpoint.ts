import type { Node } from '../types.ts'

export type KubeletEndpoint = { readonly name: string; readonly ip: string; readonly port: number }

/**
 * The node's address of the first preferred type that it has. Like GetPreferredNodeAddress. A host name is not looked up:
 * it stands for the node's internal IP, and the serving certificate is checked against the name.
 */
export function kubeletEndpoint({ status }: Node, preferredTypes: readonly string[]): KubeletEndpoint | undefined {
  const addressOf = (type: string) => status?.addresses?.find((one) => one.type === type)?.address
  const type = preferredTypes.find(addressOf) ?? ''
  const [name, ip] = [addressOf(type), addressOf(type.endsWith('IP') ? type : 'InternalIP')]
  return name && ip ? { name, ip, port: status?.daemonEndpoints?.kubeletEndpoint?.Port || 10250 } : undefined
}
