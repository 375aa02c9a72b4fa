import { addressIn } from '../lib/hosts-file.ts'
import { isWithin } from '../lib/ip.ts'

/**
 * Whether a registry is looked for in the cluster's own network. The simulated internet serves every other name, because
 * manifests use registries that nobody can list. `hosts` is the text of /etc/hosts.
 */
export function isPrivateRegistry(domain: string, hosts = ''): boolean {
  const name = domain.replace(/:443$/, '')
  return /^[^.]+$|(\d|\.(local|svc|internal|lan))$/.test(name) || addressIn(hosts, name) !== undefined
}

/** Loopback, and the default Service and pod ranges. */
const clusterRanges = ['127.0.0.0/8', '10.96.0.0/12', '10.244.0.0/16']

/**
 * Whether a registry's name or IP address belongs to the cluster or to a machine beside the one at `ownAddress`. Any other
 * private registry is taken for a company's, and serves stand-ins if nothing responds for it.
 */
export function isClusterRegistry(domain: string, ownAddress: string, hosts = ''): boolean {
  const name = domain.replace(/:\d+$/, '')
  return (
    /(^|\.)localhost$|\.(svc|cluster\.local)$|^\[::1\]$|^0\.0\.0\.0$/.test(name) ||
    addressIn(hosts, name) !== undefined ||
    [...clusterRanges, `${ownAddress}/16`].some((range) => isWithin(name, range))
  )
}
