// The lines of an applied manifest on which the editor offers What if.
import { at } from '../../apimachinery/json-value.ts'
import type { VariableLine } from '../../contract/drafts.ts'
import type { Draft } from './draft-context.ts'
import type { FieldPath } from './insert-field.ts'

const kinds = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|HorizontalPodAutoscaler|PodDisruptionBudget|Service)$/
const blocksAndChoices =
  /Probe$|^(preStop|topologySpreadConstraints|affinity|limits|behavior|image|whenUnsatisfiable|podManagementPolicy|externalTrafficPolicy)$/
/** Their values identify something, so a neighboring one means nothing. */
const identifiers = /port|^(metadata|selector|labelSelector|matchLabels|args|command|securityContext|volumes|name)$/i

export function variableLines({ stored, manifest, section }: Draft): VariableLine[] {
  if (!stored || !kinds.test(stored.kind ?? '') || stored.apiVersion !== at(manifest.value, 'apiVersion')) return []
  const { uid = '' } = stored.metadata
  const visit = (path: FieldPath, field: string): VariableLine[] => {
    const [value, key] = [at(manifest.value, ...path), String(path.at(-1))]
    if (identifiers.test(key) || at(stored, ...path) === undefined) return []
    const isLeaf = typeof value !== 'object' || value === null
    const isVariable = blocksAndChoices.test(key) || (isLeaf && /^\d+(\.\d+)?([a-zA-Z]{0,2}|%)$/.test(String(value)))
    const inner = Object.keys(isLeaf ? {} : value).flatMap((one) =>
      Array.isArray(value)
        ? visit([...path, Number(one)], `${field}[${one}]`)
        : visit([...path, one], `${field}.${one}`),
    )
    return [...inner, ...(isVariable ? [{ line: section.offset + manifest.lineOf(field), uid, path }] : [])]
  }
  return visit(['spec'], 'spec')
}
