import type { Service } from '../../apis/core/types.ts'

type ServicePort = NonNullable<Service['spec']['ports']>[number]

/** The TCP port with that number, or the first one. */
export function tcpPortOf({ spec }: Service, wanted?: number): ServicePort | undefined {
  return spec.ports?.find(({ port, protocol = 'TCP' }) => protocol === 'TCP' && (wanted ?? port) === port)
}

/** A headless or ExternalName Service need not list ports. */
export function acceptsTcp(service: Service): boolean {
  return !service.spec.ports?.length || tcpPortOf(service) !== undefined
}

/** A Service that maps 443 to a plain HTTP port expects a load balancer to terminate TLS before it. */
export function isHttpsPort({ port, name = '', appProtocol, targetPort }: ServicePort): boolean {
  if (appProtocol) return appProtocol.toLowerCase() === 'https'
  if (['80', '8080', 'http'].includes(String(targetPort))) return false
  return /^https(-|$)/.test(name) || (!/^http(-|$)/.test(name) && (port === 443 || port === 8443))
}
