// The simulation has no HTTP proxies. A request that the environment would send through one fails, and does not go direct.
import { isWithin } from '../../lib/ip.ts'

type Options = {
  /** Go's clients also read HTTP_PROXY, and never use a proxy for loopback. curl and wget do neither. */
  readonly isGo?: boolean
  /** Replaces NO_PROXY. */
  readonly noProxy?: string | undefined
}

/** The error for a URL that would go through a proxy, or else undefined. */
export function proxyError(
  env: Readonly<Record<string, string>>,
  url: string,
  { isGo = false, noProxy }: Options = {},
): string | undefined {
  const [, scheme = 'http', host = ''] = /^(?:(\w+):\/\/)?(?:[^@/]*@)?([^/:?#]*)/.exec(url) ?? []
  const own = [`${scheme}_proxy`, ...(isGo || scheme === 'https' ? [`${scheme.toUpperCase()}_PROXY`] : [])]
  const variable = [...own, ...(isGo ? [] : ['all_proxy', 'ALL_PROXY'])].find((name) => env[name])
  if (!variable || (isGo && /^(localhost$|127\.)/.test(host))) return undefined
  const isExempt = (noProxy ?? (env['no_proxy'] || env['NO_PROXY']) ?? '').split(/[\s,]+/).some((entry) => {
    const domain = entry.replace(/^\*?\.|:\d+$/g, '')
    return (
      entry === '*' || host === domain || host.endsWith(`.${domain}`) || (entry.includes('/') && isWithin(host, entry))
    )
  })
  return isExempt
    ? undefined
    : `the proxy in ${variable} is not supported in this simulation. Unset it, or add ${host} to NO_PROXY.`
}
