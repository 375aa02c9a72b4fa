// Finds the host names in a pod's configuration. A bare word counts only where a host is expected, because Services have
// names such as `user` and `cart` that also occur as database names and in prose.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Container, PodSpec } from '#workers/apis/core/types.ts'
import { parseCallTarget } from '#workers/well-known/call-target.ts'
import { readBehavior } from '#workers/well-known/stand-in-behavior.ts'

export type ConfigMap = KubeObject & { readonly data?: Readonly<Record<string, string>> }

/** `source` is the variable, the ConfigMap, `args`, or the URL of a call. */
export type NamedHost = { readonly host: string; readonly source: string }

const name = '[a-z][a-z0-9-]{0,62}(?:\\.[a-z0-9-]{1,63}){0,6}'
const end = '(?![\\w-]|\\.\\w)'
const hostPatterns = [
  `(?://(?<!(?:unix|file|sqlite3?):/{2,4})|@)(${name})${end}(?!:[^\\s/@]{0,200}@|@)`,
  `(?<![\\w./-])(${name}):\\d{2,5}(?![\\w.@-])`,
  `(?<![\\w.-])(${name}\\.svc(?:\\.cluster\\.local)?)${end}`,
  `(?:[Hh]ost(?:name)?|HOST|[Ss]erver|[Aa]ddr(?:ess)?|[Ee]ndpoint)["']?[ :=]{1,3}["']?(${name})${end}`,
  `\\b(?:nslookup|ping|curl|wget|nc|getent hosts| -h)(?: +-\\S{1,30}(?: \\d+)?){0,6} +(${name})${end}`,
].map((pattern) => new RegExp(pattern, 'g'))
const wholeValue = new RegExp(`^${name}$`)
const nonHostVariable =
  /(USER(NAME)?|PASS(WORD)?|DATABASE|(POSTGRES(QL)?|PG|MYSQL|MARIADB|MONGO(DB)?|CLICKHOUSE|INFLUXDB)_DB|SCHEMA|KEYSPACE|TABLE|COLLECTION|INDEX|BUCKET|PROVIDER|PREFIX|_ID|OTEL_SERVICE_NAME|NAMESPACE|TYPE|DRIVER|DIALECT|ENGINE|CLIENT|CONNECTION|PROFILES?(_ACTIVE)?|EXPORTER|MODE|ROLE|TOPIC|QUEUE|^APP)$/i
/** `DB_HOST_NAME` has a host, but `ORDERS_PERSISTENCE_NAME` has the name of something else. */
const otherNameVariable = /(?<!(HOST|SERVER|SERVICE|SVC|DOMAIN|DNS)[_.-]?)NAME$/i

const callsAnnotation = 'wheelhouse/calls'

export function hostsInText(text: string): readonly string[] {
  return [...new Set(hostPatterns.flatMap((pattern) => [...text.matchAll(pattern)].map((match) => match[1] ?? '')))]
}

export function hostsInVariable(variable: string, value: string): readonly string[] {
  if (!wholeValue.test(value)) return hostsInText(value)
  return nonHostVariable.test(variable) || otherNameVariable.test(variable) ? [] : [value]
}

/** A stored object never changes, and a ConfigMap can hold a megabyte. */
const hostsInFiles = new WeakMap<ConfigMap, readonly string[]>()

export function namedHosts(spec: PodSpec, configMap: (name: string) => ConfigMap | undefined): readonly NamedHost[] {
  const containers = [...(spec.initContainers ?? []), ...spec.containers]
  const mounted = (spec.volumes ?? [])
    .flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])])
    .flatMap((source) => configMap(source.configMap?.name ?? '') ?? [])
  return [
    ...containers.flatMap((container) => containerHosts(container, configMap)),
    ...mounted.flatMap((one) => {
      const hosts =
        hostsInFiles.get(one) ?? Object.entries(one.data ?? {}).flatMap(([key, text]) => hostsInVariable(key, text))
      hostsInFiles.set(one, hosts)
      return hosts.map((host) => ({ host, source: `ConfigMap ${one.metadata.name}` }))
    }),
  ]
}

/** The Services in a workload's annotation, such as `cart, db.billing:5432, http://api/v1`. */
export function annotatedHosts(annotations: Readonly<Record<string, string>> = {}): readonly NamedHost[] {
  return (annotations[callsAnnotation]?.match(/[^\s,"'[\]]+/g) ?? []).map((target) => ({
    host: target.replace(/^\w+:\/\/([^/@]*@)?/, '').replace(/[:/].*/, ''),
    source: callsAnnotation,
  }))
}

/** The hosts that a container calls according to its image's `labels`. The source is the URL. */
export function calledHosts(
  container: Container,
  labels: Readonly<Record<string, string>>,
  configMap: (name: string) => ConfigMap | undefined,
): readonly NamedHost[] {
  const behavior = readBehavior(labels)
  if (typeof behavior === 'string') return []
  const { expand } = environmentOf(container, configMap)
  return Object.values(behavior.responses ?? {})
    .flatMap(({ calls = [] }) => calls)
    .flatMap((source) => {
      const target = parseCallTarget(expand(source))
      return target ? [{ host: target.name, source }] : []
    })
}

export function environmentOf(
  container: Container,
  configMap: (name: string) => ConfigMap | undefined,
): { variables: ReadonlyMap<string, string>; expand: (text: string) => string } {
  const variables = new Map<string, string>()
  const expand = (text: string): string => text.replace(/\$\((\w+)\)/g, (all, key: string) => variables.get(key) ?? all)
  for (const { prefix = '', configMapRef } of container.envFrom ?? [])
    for (const [key, value] of Object.entries(configMap(configMapRef?.name ?? '')?.data ?? {}))
      variables.set(prefix + key, value)
  for (const { name: key, value = '', valueFrom } of container.env ?? []) {
    const reference = valueFrom?.configMapKeyRef
    variables.set(key, reference ? (configMap(reference.name ?? '')?.data?.[reference.key] ?? '') : expand(value))
  }
  return { variables, expand }
}

function containerHosts(container: Container, configMap: (name: string) => ConfigMap | undefined): NamedHost[] {
  const { variables, expand } = environmentOf(container, configMap)
  const line = expand([...(container.command ?? []), ...(container.args ?? [])].join(' '))
  return [
    ...[...variables].flatMap(([source, value]) => hostsInVariable(source, value).map((host) => ({ host, source }))),
    ...hostsInText(line).map((host) => ({ host, source: 'args' })),
  ]
}

/**
 * The `namespace/name` of each Service that `host` could resolve to from `namespace`, in the order of the pod's search path.
 * A first label may be a pod's own name under a headless Service, as in `db-0.db`.
 */
export function serviceKeysOf(host: string, namespace: string): readonly string[] {
  const [first, second, third, ...rest] = host.replace(/\.svc(\.cluster(\.local)?)?$/, '').split('.')
  if (second === undefined) return [`${namespace}/${first}`]
  if (third !== undefined) return rest.length === 0 ? [`${third}/${second}`] : []
  return [`${second}/${first}`, ...(/-\d+$/.test(first ?? '') ? [`${namespace}/${second}`] : [])]
}
