// One tag of a modeled image, with its version and the configuration that depends on it.
import type { KnownImage } from '../../images/known-image.ts'
import official from './official-tags.json' with { type: 'json' }
import { isPublished, numberIn, type PublishedTags, versionOfTag } from './published-tags.ts'

const tables: ReadonlyMap<string, PublishedTags> = new Map(Object.entries(official.tables))

/** The releases of Debian and Ubuntu. */
const distributions = [official.tables.debian, official.tables.ubuntu].map(({ first }) =>
  first.split(' ').filter((word) => !/#|stable|^(latest|rc|sid|testing|experimental|devel|rolling)$/.test(word)),
)

/** `tag` is '' for a digest alone. Beside a digest, it tells only what it spells out: `8` may be any 8.x, and `latest` anything. */
export function publishedImage(image: KnownImage, tag: string, isPinned: boolean): KnownImage {
  const table = tables.get(image.tagsOf ?? image.repository.replace('docker.io/library/', ''))
  if (!table) return image.forVersion ? { ...image, knownVersion: '', ...image.forVersion('') } : image
  const codeNames = distributions.filter((names) => table.rest.split(' ').some((word) => names.includes(word))).flat()
  if (!isPinned && !isPublished(table, tag, codeNames)) return { ...image, onlyTags: [] }
  const tagged = versionOfTag(table, tag)
  const version = tagged ?? versionOfTag(table, 'latest')
  const knownVersion = isPinned ? numberIn(tag) : (tagged ?? '')
  return { ...image, ...(version && { version }), knownVersion, ...image.forVersion?.(knownVersion) }
}
