// Releases up to 0.2.0 ignored the kubelet's configuration fields that they did not implement, even with an invalid value.
// Today's kubelet rejects such a value.
import { isMap, parseDocument, stringify } from 'yaml'
import { relatedFields, typeError, valueError } from '#workers/node/kubelet/config-fields.ts'

/** Turns each such field into a comment, so that the kubelet runs as it did and the user's text is kept. */
export function migrateKubeletConfig(text: string): string {
  if (text.length > 100_000 || !text.includes('KubeletConfiguration')) return text
  const document = parseDocument(text)
  if (document.errors.length > 0 || !isMap(document.contents) || document.get('kind') !== 'KubeletConfiguration')
    return text
  const file = document.toJS() as Readonly<Record<string, unknown>>
  const rejected = Object.entries(file).filter(([name, value]) => {
    const related = Object.hasOwn(relatedFields, name) ? relatedFields[name] : undefined
    const other = Object.fromEntries(related?.map((one) => [one, file[one]]) ?? [])
    return !typeError({ [name]: value }) && valueError({ ...other, [name]: value })
  })
  if (rejected.length === 0) return text
  for (const [name] of rejected) document.delete(name)
  const comment = stringify(Object.fromEntries(rejected)).replace(/^(?=.)/gm, '# ')
  return `${document.toString({ indentSeq: false, lineWidth: 0 })}# Not supported in this simulation:\n${comment}`
}
