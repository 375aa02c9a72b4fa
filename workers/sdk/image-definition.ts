// Turns the argument of `registerImage` into the labels that define a stand-in.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import { behaviorPrefix, readBehavior } from '../lib/stand-in-behavior.ts'
import type { ImageDefinition } from './api.ts'
import { durationMs } from './arguments.ts'
import { checkKeys, invalid } from './invalid-argument.ts'

export function imageLabels(name: string, definition: ImageDefinition): Record<string, string> {
  if (typeof name !== 'string' || parseImageReference(name)?.digest !== '')
    invalid('name', 'an image name without a digest', name)
  checkKeys(definition, ['startDelay', 'ports', 'responses', 'memory', 'cpu', 'exitCode', 'exitAfter'])
  const labels: Record<string, string> = {}
  for (const [field, value] of Object.entries(definition)) {
    if (value === undefined) continue
    const key = behaviorPrefix + field.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)
    const isDuration = field === 'startDelay' || field === 'exitAfter'
    const text = isDuration
      ? `${durationMs(field, value as string)}ms`
      : field === 'responses'
        ? JSON.stringify(value)
        : [value].flat().join()
    const problem = readBehavior({ [key]: text })
    if (typeof problem === 'string') invalid(field, /must be (.*), not /.exec(problem)?.[1] ?? problem, value)
    labels[key] = text
  }
  return labels
}
