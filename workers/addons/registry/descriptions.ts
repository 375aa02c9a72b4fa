// Stores the images of an ImageDescription in the same files as `registerImage`.
import { isObject, stringAt } from '../../apimachinery/json-value.ts'
import type { HttpRequest } from '../../protocols/http.ts'
import { describedPath, registeredPathOf } from '../../protocols/registry.ts'
import type { Host } from '../../simulation/host.ts'

type Outcome = 'created' | 'configured' | 'deleted' | 'unchanged'

/** The body is a list of names with labels. Undefined for a malformed request. */
export async function storeDescriptions(
  { disk }: Host,
  { method, path, body }: HttpRequest,
): Promise<Outcome | undefined> {
  const images = imagesIn(body)
  if (!images || (method !== 'PUT' && method !== 'DELETE')) return undefined
  const changed = images.filter(({ file, labels }) => disk.readText(file) !== (method === 'PUT' ? labels : undefined))
  if (changed.length === 0) return 'unchanged'
  const outcome = method === 'DELETE' ? 'deleted' : images.some(({ file }) => disk.has(file)) ? 'configured' : 'created'
  if (path.endsWith('?dryRun')) return outcome
  for (const { name, file, labels } of changed) {
    if (method === 'PUT') disk.write(file, labels)
    else disk.remove(file)
    disk.write(describedPath, name)
  }
  await disk.sync()
  return outcome
}

function imagesIn(body: string): { name: string; file: string; labels: string }[] | undefined {
  let list: unknown
  try {
    list = JSON.parse(body)
  } catch {
    return undefined
  }
  if (!Array.isArray(list)) return undefined
  const images = list.flatMap((image: unknown) => {
    const name = stringAt(image, 'name')
    const file = registeredPathOf(name)
    const labels = isObject(image) && image['labels']
    const isValid = isObject(labels) && Object.values(labels).every((text) => typeof text === 'string')
    return file && isValid ? [{ name, file, labels: JSON.stringify(labels) }] : []
  })
  return images.length === list.length ? images : undefined
}
