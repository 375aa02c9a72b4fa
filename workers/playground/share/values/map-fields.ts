// Tells apart the three roles of a text in an object. A *name* has a meaning to Kubernetes, and goes as it is. A *value* can be
// anything, and goes only if it is harmless. A *program* is a script or a configuration that the simulation interprets.
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { ValuePlace } from '#workers/contract/sharing.ts'
import { type IsProgramFile, isModeled, startsShell } from './programs.ts'

export type Visitor = {
  readonly isProgramFile: IsProgramFile
  /** Whether the cluster or an add-on brings this object, as it does CoreDNS's ConfigMap. */
  isInstalled(object: unknown): boolean
  name(text: string): void
  value(text: string, place: ValuePlace, isSecret?: boolean): string
  /** A file of settings, even if it has only one line. */
  settings(text: string, place: ValuePlace): string
  comment(text: string, place: ValuePlace): string
  /** It goes as written, except for the credentials that are recognized in it. */
  program(text: string, place: ValuePlace): void
}

/** The API groups and the annotations' domains whose fields a simulated component reads. */
const simulatedDomain =
  /^(?:[^./]*|(?:[\w.-]+\.)?(?:(?:x-)?k8s\.io|kubernetes\.io|helm\.sh|cert-manager\.io|metallb\.(?:io|universe\.tf)|traefik\.io|projectcalico\.org|tigera\.io))\//
const simulatedAnnotation = /^(?:wheelhouse|argocd\.argoproj\.io)\//
const freeAnnotation = /(?:change-cause|description|snippet|last-applied-configuration)$/
const freeMap = /^(?:parameters|volumeAttributes|\w+Headers)$/
const commandLine = /^(?:command|args)$/

/** A copy of the object with what the visitor makes of its values. */
export function mapFields<T>(object: T, visitor: Visitor, owner = ownerOf(object)): T {
  const [kind, apiVersion] = [stringAt(object, 'kind'), stringAt(object, 'apiVersion')]
  const isCustom = apiVersion.includes('/') && !simulatedDomain.test(apiVersion)
  const isInstalled = visitor.isInstalled(object)
  const value = (field: string, inner: unknown): unknown => mapValues(inner, visitor, { owner, field })

  const walk = (node: unknown, isRun: boolean): unknown => {
    if (typeof node === 'string') visitor.name(node)
    if (Array.isArray(node)) return node.map((item) => walk(item, isRun))
    if (!isObject(node)) return node
    const runs = typeof node['image'] === 'string' ? isInstalled || isModeled(node) : isRun
    const isProgram = runs || startsShell([...listAt(node, 'command'), ...listAt(node, 'args')])
    return mapEntries(node, (key, inner) => {
      if (key === 'annotations' && isObject(inner)) return mapEntries(inner, annotation)
      if (key === 'value' && typeof node['name'] === 'string') return value(node['name'], inner)
      if (freeMap.test(key) && isObject(inner)) return value(key, inner)
      if (key === 'env') return Array.isArray(inner) ? inner.map(variable) : value(key, inner)
      if (key === 'path' && typeof inner === 'string' && inner.includes('?') && 'port' in node)
        return inner.replace(/(?<=[?&][^=&]*=)[^&]+/g, (text) => visitor.value(text, { owner, field: key }))
      if (key === 'description' && kind === 'CustomResourceDefinition') return inner
      if (/[lL]abels$/.test(key) && isObject(inner)) Object.keys(inner).forEach(visitor.name)
      if (!commandLine.test(key) || !Array.isArray(inner)) return walk(inner, runs)
      if (!isProgram) return inner.map((item, at) => (key === 'command' && at === 0 ? item : value(key, item)))
      visitor.program(inner.join(' '), { owner, field: key })
      return inner
    })
  }
  /** A file can have a misspelled field, which then holds the value. */
  const variable = (item: unknown): unknown =>
    isObject(item)
      ? mapEntries(item, (key, inner) =>
          /^(?:name|valueFrom)$/.test(key) ? walk(inner, false) : value(stringAt(item, 'name'), inner),
        )
      : value('env', item)
  const annotation = (key: string, text: unknown): unknown => {
    const isRead =
      (simulatedAnnotation.test(key) || (/\..*\//.test(key) && simulatedDomain.test(key))) && !freeAnnotation.test(key)
    if (!isRead) return value(key, text)
    visitor.program(String(text), { owner, field: key })
    return text
  }
  const entry = (field: string, key: string, stored: unknown): unknown => {
    visitor.name(key)
    if (typeof stored !== 'string') return value(key, stored)
    const isEncoded = field === 'binaryData' || (kind === 'Secret' && field === 'data')
    const decoded = isEncoded ? decodeBase64(stored) : undefined
    const [text, place] = [decoded ?? stored, { owner, field: key }]
    if (
      (isInstalled && kind === 'ConfigMap') ||
      visitor.isProgramFile(kind, stringAt(object, 'metadata', 'name'), key, text)
    ) {
      visitor.program(text, place)
      return stored
    }
    const replaced = visitor.value(text, place, kind === 'Secret')
    return replaced === text ? stored : decoded === undefined ? replaced : encodeBase64(replaced)
  }

  if (!isObject(object)) return object
  return mapEntries(object, (field, inner) => {
    const isData = /^(?:Secret|ConfigMap)$/.test(kind) && field !== 'type'
    if (isData && /^(?:data|stringData|binaryData)$/.test(field) && isObject(inner))
      return mapEntries(inner, (key, stored) => entry(field, key, stored))
    if ((isCustom || isData) && !/^(?:apiVersion|kind|metadata)$/.test(field)) return value(field, inner)
    return (walk({ [field]: inner }, false) as JsonObject)[field]
  }) as T
}

/** For data in which every text is a value, such as a chart's values. */
export function mapValues<T>(node: T, visitor: Visitor, place: ValuePlace): T {
  if (typeof node === 'string') return visitor.value(node, place) as T
  if (typeof node === 'number') return Number(visitor.value(String(node), place)) as T
  if (Array.isArray(node)) return node.map((item: unknown) => mapValues(item, visitor, place)) as T
  if (!isObject(node)) return node
  const fieldOf = (key: string): string =>
    (key === 'value' && stringAt(node, 'name').replace(/^(?![A-Z_]+$).*/s, '')) || key
  return mapEntries(node, (key, inner) => mapValues(inner, visitor, { ...place, field: fieldOf(key) })) as T
}

export function ownerOf(object: unknown): string {
  return `${stringAt(object, 'kind')} ${stringAt(object, 'metadata', 'name')}`
}

export function mapEntries<From, To>(
  fields: Readonly<Record<string, From>>,
  map: (key: string, value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, map(key, value)]))
}
