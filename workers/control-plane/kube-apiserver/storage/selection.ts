// The objects that a list or watch selects, by namespace, labels and fields.
import {
  type FieldSelector,
  matchesFieldSelector,
  parseFieldSelector,
  requiredFieldValue,
} from '#workers/apimachinery/field-selector.ts'
import { everything, matchesSelector, parseSelector, type Selector } from '#workers/apimachinery/label-selector.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { badRequestStatus } from '#workers/apimachinery/status-error.ts'
import { conversionOf, type Kind } from '#workers/apis/define-kind.ts'
import type { RequestInfo } from '../endpoints/request-info.ts'
import { reject } from '../status-error.ts'

export type Selection = {
  readonly namespace: string
  /** Set if the selector requires a single name. */
  readonly name: string | undefined
  /** Set if the selector requires a single value of the kind's watchIndex. */
  readonly indexValue: string | undefined
  /** Whether `indexValue` is the only condition. */
  readonly isIndexOnly: boolean
  /** Whether there is no label or field selector. */
  readonly isEverything: boolean
  matches(object: KubeObject): boolean
}

const noFields: FieldSelector = []

export function selectionOf(kind: Kind, { namespace, name, query }: RequestInfo): Selection {
  const labels = labelSelectorOf(query.get('labelSelector'))
  const asked = fieldSelectorOf(kind, query.get('fieldSelector'))
  const fields: FieldSelector = name === '' ? asked : [...asked, { field: 'metadata.name', operator: '=', value: name }]
  const isEverything = labels.length === 0 && fields.length === 0
  const indexValue = kind.watchIndex ? requiredFieldValue(fields, kind.watchIndex) || undefined : undefined
  return {
    namespace,
    name: requiredFieldValue(fields, 'metadata.name'),
    indexValue,
    isIndexOnly: indexValue !== undefined && fields.length === 1 && labels.length === 0 && namespace === '',
    isEverything,
    matches: (object) => {
      if (namespace !== '' && object.metadata.namespace !== namespace) return false
      if (isEverything) return true
      if (labels.length > 0 && !matchesSelector(labels, object.metadata.labels)) return false
      return fields.length === 0 || matchesFieldSelector(fields, fieldsOf(kind, object))
    },
  }
}

function labelSelectorOf(text: string | undefined): Selector {
  if (!text) return everything
  const parsed = parseSelector(text)
  return 'error' in parsed ? reject(badRequestStatus(parsed.error)) : parsed.selector
}

function fieldSelectorOf(kind: Kind, text: string | undefined): FieldSelector {
  if (!text) return noFields
  const parsed = parseFieldSelector(text)
  if ('error' in parsed) reject(badRequestStatus(parsed.error))
  for (const { field } of parsed.selector)
    if (!isSelectable(kind, field)) reject(badRequestStatus(unknownField(kind, field)))
  return parsed.selector
}

function fieldsOf(kind: Kind, object: KubeObject): Readonly<Record<string, string>> {
  const { name, namespace = '' } = object.metadata
  const shown = conversionOf(kind)?.fromStorage(object) ?? object
  return { 'metadata.name': name, 'metadata.namespace': namespace, ...kind.selectableFields?.(shown) }
}

function isSelectable(kind: Kind, field: string): boolean {
  if (field === 'metadata.name' || (field === 'metadata.namespace' && kind.namespaced)) return true
  return Object.hasOwn(kind.selectableFields?.(nobody) ?? {}, field)
}

/** An empty object, used to find out which fields of a kind are selectable. */
const nobody: KubeObject = { metadata: { name: '' } }

function unknownField(kind: Kind, field: string): string {
  if (kind.selectableFields || kind.custom) return `field label not supported: ${field}`
  return `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`
}
