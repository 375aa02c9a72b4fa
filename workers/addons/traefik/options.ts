// Traefik's static configuration, from its command line. Option names ignore case.
import { failConfig } from '../../component-base/run.ts'

export type EntryPoint = { readonly name: string; readonly port: number; readonly hasTls: boolean }

export type Options = {
  readonly entryPoints: readonly EntryPoint[]
  readonly watchesIngresses: boolean
  readonly allowsExternalNames: boolean
  readonly ingressClass: string
  readonly publishedService: string
  readonly hasAccessLog: boolean
  readonly hasPing: boolean
  /** Accepted because the official chart sets them. */
  readonly withoutEffect: readonly string[]
}

const provider = 'providers.kubernetesingress'
const implemented =
  /^(accesslog|ping|entrypoints\.[^.]+\.(address|http\.tls)|providers\.kubernetesingress(\.(allowemptyservices|allowexternalnameservices|ingressclass|ingressendpoint\.publishedservice))?)$/
const harmless = /^(api|global|log|metrics|providers\.kubernetescrd)(\.|$)/

export function parseOptions(args: readonly string[]): Options {
  const given = new Map<string, string>()
  for (const arg of args) {
    const [, name = arg, value = 'true'] = /^--([^=]+)(?:=(.*))?$/.exec(arg) ?? []
    const key = name.toLowerCase()
    if (!implemented.test(key) && !harmless.test(key)) failConfig(`${arg} is not supported in this simulation`)
    given.set(key, value)
  }
  const isOn = (key: string) => given.get(key) === 'true'
  const entryPoints = [...given].flatMap(([key, address]) => {
    const name = /^entrypoints\.([^.]+)\.address$/.exec(key)?.[1]
    if (!name) return []
    const port =
      /^(?:0\.0\.0\.0)?:(\d+)(?:\/tcp)?$/.exec(address)?.[1] ??
      failConfig(`the address ${address} is not supported in this simulation`)
    return [{ name, port: Number(port), hasTls: isOn(`entrypoints.${name}.http.tls`) }]
  })
  if (entryPoints.length === 0) entryPoints.push({ name: 'http', port: 80, hasTls: false })
  if (isOn('ping') && !entryPoints.some(({ name }) => name === 'traefik'))
    entryPoints.push({ name: 'traefik', port: 8080, hasTls: false })
  return {
    entryPoints,
    watchesIngresses: given.get(provider) !== 'false' && [...given.keys()].some((key) => key.startsWith(provider)),
    allowsExternalNames: isOn(`${provider}.allowexternalnameservices`),
    ingressClass: given.get(`${provider}.ingressclass`) ?? '',
    publishedService: given.get(`${provider}.ingressendpoint.publishedservice`) ?? '',
    hasAccessLog: isOn('accesslog'),
    hasPing: isOn('ping'),
    withoutEffect: [...given.keys()].filter((key) => /^(api|metrics|providers\.kubernetescrd)/.test(key)),
  }
}
