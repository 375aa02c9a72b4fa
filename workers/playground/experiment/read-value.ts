// A substitution comes after the API server has decoded an object, so a typed value is decoded and validated beforehand.
import { at } from '../../apimachinery/json-value.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import { decodeManifest } from '../../cluster/explain/preview-apply.ts'
import type { ExperimentApi, Variable } from '../../contract/experiment.ts'
import { builtInKindOf } from '../drafts/draft-context.ts'
import { editableManifest } from '../drafts/editable-manifest.ts'
import type { Playground } from '../playground.ts'

/** `typed` is YAML. */
export async function readValue(
  playground: Playground,
  variable: Variable,
  typed: string,
): ReturnType<ExperimentApi['readValue']> {
  const [parsed] = await playground.parseYaml(`value: ${typed}`)
  const stored = playground.liveObjects.find(({ metadata }) => metadata.uid === at(variable, 'uid'))
  const object = 'newObject' in variable ? variable.newObject : stored && (await editableManifest(stored))
  const kind = builtInKindOf(object)
  if (!parsed || !kind) return { error: '' }
  const value = at(parsed, 'value') ?? undefined
  // Under another name it is new, so a field that cannot change is accepted.
  const manifest = withAt(
    withAt(object, ['metadata', 'name'], `${variable.name.slice(0, 40)}-copy`),
    variable.path,
    value,
  )
  const { documents } = await playground.drafts({ files: [{ id: '', text: JSON.stringify(manifest) }], forApply: true })
  const status = documents[0]?.status
  if (status?.type === 'rejected') return { error: status.message }
  return { value: value === undefined ? undefined : at(decodeManifest(kind, manifest), ...variable.path) }
}
