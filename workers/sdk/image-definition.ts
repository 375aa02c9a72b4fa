// Turns the argument of `registerImage` into the labels that define a stand-in.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import { imageSettings, settingLabel } from '../well-known/image-description.ts'
import type { ImageDefinition } from './api.ts'
import { durationMs } from './arguments.ts'
import { checkKeys, invalid } from './invalid-argument.ts'

export function imageLabels(name: string, definition: ImageDefinition): Record<string, string> {
  if (typeof name !== 'string' || parseImageReference(name)?.digest !== '')
    invalid('name', 'an image name without a digest', name)
  checkKeys(definition, imageSettings)
  const labels: Record<string, string> = {}
  for (const [field, value] of Object.entries(definition)) {
    if (value === undefined) continue
    const isDuration =
      ['startDelay', 'exitAfter', 'requestCpu'].includes(field) || (field === 'shutdown' && typeof value === 'number')
    const label = settingLabel(name, field, isDuration ? `${durationMs(field, value as string)}ms` : value)
    if ('expected' in label) invalid(field, label.expected, value)
    labels[label.key] = label.text
  }
  return labels
}
