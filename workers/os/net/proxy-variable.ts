// The simulation has no HTTP proxies. A command on a machine fails if the environment would send its request through one. In a
// container, which would run on a real cluster, the request goes direct and the variable is reported.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { isWithin } from '../../lib/ip.ts'
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { containerOf } from '../admin/is-in-container.ts'

type Options = {
  /** Go's clients also read HTTP_PROXY, and never use a proxy for loopback. curl and wget do neither. */
  readonly isGo?: boolean
  /** Replaces NO_PROXY. */
  readonly noProxy?: string | undefined
}

/** The error for a request that cannot be sent, or else undefined. */
export function proxyError(host: Host, url: string, options: Options = {}): string | undefined {
  const variable = proxyVariable(host.env, url, options)
  if (!variable) return undefined
  if (!containerOf(host))
    return notSupported(`the proxy in ${variable}`, `Unset it, or add ${partsOf(url).host} to NO_PROXY.`)
  reportNoEffect(host, `The proxy in ${variable}`)
  return undefined
}

function partsOf(url: string): { readonly scheme: string; readonly host: string } {
  const [, scheme = 'http', host = ''] = /^(?:(\w+):\/\/)?(?:[^@/]*@)?([^/:?#]*)/.exec(url) ?? []
  return { scheme, host }
}

/** The variable that would send a request for the URL through a proxy. */
export function proxyVariable(
  env: Readonly<Record<string, string>>,
  url: string,
  { isGo = false, noProxy }: Options = {},
): string | undefined {
  const { scheme, host } = partsOf(url)
  const own = [`${scheme}_proxy`, ...(isGo || scheme === 'https' ? [`${scheme.toUpperCase()}_PROXY`] : [])]
  const variable = [...own, ...(isGo ? [] : ['all_proxy', 'ALL_PROXY'])].find((name) => env[name])
  if (!variable || (isGo && /^(localhost$|127\.)/.test(host))) return undefined
  const isExempt = (noProxy ?? (env['no_proxy'] || env['NO_PROXY']) ?? '').split(/[\s,]+/).some((entry) => {
    const domain = entry.replace(/^\*?\.|:\d+$/g, '')
    return (
      entry === '*' || host === domain || host.endsWith(`.${domain}`) || (entry.includes('/') && isWithin(host, entry))
    )
  })
  return isExempt ? undefined : variable
}
