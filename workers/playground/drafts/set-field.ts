// Writes the value that an experiment has found. The user applies it.
import { withAt } from '../../apimachinery/with-at.ts'
import { printManifest } from '../../apimachinery/yaml-printer.ts'
import type { ManifestRequest, WrittenManifest } from '../../contract/drafts.ts'
import type { DraftContext } from './draft-context.ts'
import { editableManifest, fileName } from './editable-manifest.ts'
import { type FieldPath, insertField } from './insert-field.ts'
import { replaceField } from './replace-field.ts'
import { manifestsOf } from './sections.ts'

export async function setField(
  context: DraftContext,
  { variable, value, files }: Extract<ManifestRequest, { type: 'set' }>,
): Promise<WrittenManifest | undefined> {
  const { path } = variable
  const name = fileName(variable.name, variable.kind)
  if ('newObject' in variable) return { name, text: printManifest(withAt(variable.newObject, path, value)), line: 1 }
  const object = context.known.get(variable.uid)?.object
  if (!object) return undefined
  for (const { file, section, manifest, stored } of context.drafts) {
    const isSame = stored === object && manifest.value['apiVersion'] === object.apiVersion
    // The item of a List has another path.
    if (!isSame || /^kind: *\w*List\b/m.test(section.text)) continue
    const source = section.lines.join('\n')
    const edited =
      replaceField(source, path, value) ?? (value === undefined ? undefined : insertField(source, path, value))
    if (edited === undefined) continue
    const lines = files.find(({ id }) => id === file)?.text.split(/\r?\n/) ?? []
    const text = lines.toSpliced(section.offset, section.lines.length, edited).join('\n')
    return { file, name, text, line: section.offset + lineOf(edited, path) }
  }
  const manifest = await editableManifest(object)
  const text = printManifest(withAt(manifest, path, value))
  return { name, text, original: printManifest(manifest), line: lineOf(text, path) }
}

function lineOf(text: string, path: FieldPath): number {
  const field = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('')
  return manifestsOf(text)[0]?.lineOf(field.slice(1)) ?? 1
}
