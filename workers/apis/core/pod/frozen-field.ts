// Finds the field behind a forbidden update of a pod. The API server's error has only a diff of the internal spec.
import type { PodSpec } from '../types.ts'
import { internalPodSpec } from './internal-pod.ts'

const namedInError = /(spec\.\w+): Forbidden: (pod updates may not add or remove|existing toleration can not)/

/** The first field of the pod or of a container, such as `spec.containers[0].env`. `old` is the spec that was to change. */
export function frozenField(error: string, old: PodSpec): string | undefined {
  const [, start, hunk] = /pod updates may not change fields.*\n@@ -(\d+),.*\n((?:[-+ ].*\n?)+)/.exec(error) ?? []
  if (hunk === undefined) return namedInError.exec(error)?.[1]
  const edits = hunk.split('\n')
  const textOf = (edit: string): string => edit.slice(1).replace(/,$/, '')
  // A line also changes when it only gains or loses its comma.
  const first = edits.findIndex(
    (edit) =>
      /^[-+]/.test(edit) &&
      !edits.some((other) => other[0] === (edit[0] === '-' ? '+' : '-') && textOf(other) === textOf(edit)),
  )
  const lines = [
    ...JSON.stringify(internalPodSpec(old), null, 1)
      .split('\n')
      .slice(0, Number(start) - 1),
    ...edits
      .slice(0, first + 1)
      .filter((edit, index) => edit[0] !== '+' || index === first)
      .map(textOf),
  ]
  const keyAt = (depth: number): string =>
    lines.findLast((line) => line.startsWith(`${' '.repeat(depth)}"`))?.split('"')[1] ?? ''
  const field = keyAt(1)
  if (!/^(Init)?Containers$/.test(field)) return `spec.${externalName(field)}`
  const ofList = lines.slice(lines.findLastIndex((line) => line.startsWith(' "')))
  const index = ofList.filter((line) => line === '  {').length - 1
  return index < 0 ? `spec.${externalName(field)}` : `spec.${externalName(field)}[${index}].${externalName(keyAt(3))}`
}

/** `DNSPolicy` is `dnsPolicy`. */
function externalName(name: string): string {
  return name.replace(/^[A-Z]+(?=[A-Z][a-z]|$)|^[A-Z]/, (start) => start.toLowerCase())
}
