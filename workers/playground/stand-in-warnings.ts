// The guesses of stand-ins that may hide a mistake. They are not problems, because correct manifests cause them too.
import { stringAt } from '../apimachinery/json-value.ts'
import type { Pod } from '../apis/core/types.ts'
import type { StandInWarning } from '../contract/problems.ts'

/** From the Warning Events of `pods`, once for each image. */
export function standInWarnings(events: readonly unknown[], pods: readonly Pod[]): StandInWarning[] {
  const specs = new Map(pods.map(({ metadata, spec }) => [metadata.uid, spec]))
  const warnings = new Map<string, StandInWarning>()
  for (const event of events) {
    if (stringAt(event, 'type') !== 'Warning' || !stringAt(event, 'reason').startsWith('StandIn')) continue
    const { initContainers = [], containers = [] } = specs.get(stringAt(event, 'involvedObject', 'uid')) ?? {}
    const field = stringAt(event, 'involvedObject', 'fieldPath')
    const image = [...initContainers, ...containers].find(({ name }) => field.endsWith(`{${name}}`))?.image
    const message = stringAt(event, 'message')
    if (image) warnings.set(`${image} ${message}`, { image, message })
  }
  return [...warnings.values()]
}
