// Normalizes JSON for comparing two runs: sorts keys and removes nondeterministic values.
import { anyNode, type Fixed, normaliseString } from './normalise-text.ts'

/** Indented, with sorted keys. */
export function sortedJson(value: unknown): string {
  return JSON.stringify(sorted(value), null, 2)
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, one]) => one !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, one]) => [key, sorted(one)]),
  )
}

type Fields = Readonly<Record<string, unknown>>

/** Fields whose values differ between runs. */
const anyValue = new Set(['resourceVersion', 'uid', 'continue', 'nodeName', 'hostIP', 'token', 'reportingInstance'])
const hashLabels = new Set(['pod-template-hash', 'controller-revision-hash'])

export function normaliseJson(value: unknown, fixed: Fixed): string {
  return sortedJson(normalised(value, fixed))
}

function normalised(value: unknown, fixed: Fixed, parent = ''): unknown {
  if (typeof value === 'string')
    return fixed.anyNode ? anyNode(normaliseString(value, fixed)) : normaliseString(value, fixed)
  if (Array.isArray(value)) return ordered(value.map((one) => normalised(one, fixed)))
  if (typeof value !== 'object' || value === null) return value
  const fields = value as Fields
  const entries = Object.entries(fields).flatMap(([key, one]): [string, unknown][] => {
    // Column and field descriptions use our own wording.
    if (one === undefined || (key === 'description' && ('type' in fields || '$ref' in fields || 'allOf' in fields)))
      return []
    // It counts objects of the recorded cluster that the recording does not show.
    if (key === 'remainingItemCount' && parent === 'metadata') return [[key, 'ANY']]
    // The node of an Event's pod. Other hosts, such as an Ingress rule's, are compared.
    if (key === 'host' && /^(source|deprecatedSource)$/.test(parent)) return [[key, 'ANY']]
    if (anyValue.has(key) && one !== '' && one !== '0' && one !== null) return [[key, 'ANY']]
    // The kubelet adds this to a container's status only if the runtime reports no resources, as the recorded fake one did.
    if (key === 'memory' && one === '0' && parent === 'requests') return []
    // The recordings are of 1.36, whose kubelet does not say why a sandbox is not ready.
    const isOfSandbox = `${fields['type']}${parent}`.includes('PodReadyToStartContainers')
    if (isOfSandbox && /^(f:)?(reason|message)$/.test(key)) return []
    if (/^(minor|emulationMinor|minCompatibilityMinor)$/.test(key)) return [[key, 'MINOR']]
    // The images on a node depend on what ran before this recording.
    if (key === 'images' && 'nodeInfo' in fields) return []
    if ('kty' in fields && (key === 'kid' || key === 'n')) return [[key, 'KEY']]
    if (typeof one === 'number' && /[pP]ort$/.test(key))
      return [[key, Number(normaliseString(`${one}`, fixed)) || 'ANY']]
    // The rules of a SelfSubjectRulesReview follow the order of the bindings in a Go map.
    if (parent === 'status' && /^(nonResource|resource)Rules$/.test(key) && Array.isArray(one))
      return [[key, one.toSorted((a, b) => (sortedJson(a) < sortedJson(b) ? -1 : 1))]]
    if (key === 'cells' && Array.isArray(one)) return [[key, one.map((cell) => normalisedCell(cell, fixed))]]
    if (hashLabels.has(key) && fixed.anyHash) return [[key, 'HASH']]
    return [[normaliseString(key, fixed), normalised(one, fixed, key)]]
  })
  return Object.fromEntries(entries)
}

/** Ages and node names differ between runs. */
function normalisedCell(cell: unknown, fixed: Fixed): unknown {
  if (typeof cell !== 'string') return cell
  const plain = normaliseString(cell, fixed).replace(/\([\dhms]+ ago\)/, '(AGE ago)')
  const text = fixed.anyNode ? anyNode(plain) : plain.replace(/^node-\d$/, 'NODE')
  return text.replace(/^(?:\d+d)?(?:\d+h)?(?:\d+m)?(?:\d+s)?$|^<invalid>$/, (found) => (found === '' ? '' : 'AGE'))
}

/** Lists with random names or several writers have a nondeterministic order. */
function ordered(list: unknown[]): unknown[] {
  const isNamed = list.some((one) => JSON.stringify(one)?.includes('-XXXXX'))
  const isManaged = list.some((one) => typeof one === 'object' && one !== null && 'fieldsV1' in one)
  if (!isNamed && !isManaged) return list
  return [...list].sort((a, b) => (sortedJson(a) < sortedJson(b) ? -1 : 1))
}

/** A cluster-wide table includes unknown leftovers from other recordings, so only its columns are compared, not its rows. */
export function clusterWide(path: string, body: unknown): unknown {
  const table = body as Fields | null
  if (typeof table !== 'object' || table?.['kind'] !== 'Table' || path.includes('/namespaces/')) return body
  return { ...table, metadata: undefined, rows: undefined }
}
