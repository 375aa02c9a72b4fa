// The tags of an official image, from a summary of all that it has published. Every published tag exists, and so does any other
// combination of their parts, because the image goes on publishing. A misspelled part does not, nor does a version beyond
// the end of its release line.
import { compareVersions } from '../../lib/compare-versions.ts'

/** An entry of official-tags.json, which scripts/gen-official-images.ts writes. */
export type PublishedTags = {
  /** The shapes of the words before the first dash, and of those after it. */
  readonly first: string
  readonly rest: string
  readonly oldest: string
  /** By major version. */
  readonly lastMinors: Readonly<Record<string, number>>
  /** The highest version that each release line can have: `5.7` excludes 5.8, and `5.7.44` excludes 5.7.45. */
  readonly limits: string
  /** The versions that do not follow from the tag itself, or from a shorter one. */
  readonly versions: Readonly<Record<string, string>>
}

const minorHeadroom = 8
const majorHeadroom = 2

/** `alpine#.#` for `alpine3.22`. A date is `@`. */
export function shapeOf(word: string): string {
  return word.replace(/\d{8}/g, '@').replace(/\d+/g, '#')
}

/** The version that a tag spells out: `18.6` in `18.6-alpine`, and '' in `alpine` or `32bit`. */
export function numberIn(tag: string): string {
  return /^(?!\d{8}|32bit)\d+(\.\d+)*/.exec(tag)?.[0] ?? ''
}

/** `codeNames` are those of distributions on which the image may be built later. */
export function isPublished(table: PublishedTags, tag: string, codeNames: readonly string[]): boolean {
  const [first = '', ...rest] = tag.split('-').map(shapeOf)
  const isAmong = (shapes: string, word: string): boolean =>
    word !== '' && [...shapes.split(' '), ...codeNames].includes(word)
  if (!isAmong(table.first, first) || !rest.every((word) => isAmong(table.rest, word))) return false
  const number = numberIn(tag)
  if (!number) return true
  const [major = 0, minor = 0] = number.split('.').map(Number)
  const lastMajor = Math.max(...Object.keys(table.lastMinors).map(Number))
  // After Redis 8 come 9 and 10, but nginx stays at 1 and Python at 3.
  const isUpcoming = lastMajor > 3 && major > lastMajor && major <= lastMajor + majorHeadroom
  const isBeyond = (limit: string): boolean =>
    number.startsWith(limit.replace(/\d+$/, '')) && compareVersions(number, `${limit}.Infinity`) > 0
  return (
    !table.limits.split(' ').some(isBeyond) &&
    (major in table.lastMinors || isUpcoming) &&
    minor <= Math.max(...Object.values(table.lastMinors)) + minorHeadroom &&
    compareVersions(`${number}.Infinity`, table.oldest) >= 0
  )
}

/** Undefined for a name that has never stood for a version. */
export function versionOfTag(table: PublishedTags, tag: string): string | undefined {
  const { versions } = table
  if (Object.hasOwn(versions, tag)) return versions[tag] || undefined
  if (tag.includes('-')) return versionOfTag(table, tag.slice(0, tag.lastIndexOf('-')))
  const number = numberIn(tag)
  const missingParts = (versions['latest'] ?? '').split('.').length - number.split('.').length
  return number ? number + '.0'.repeat(Math.max(0, missingParts)) : undefined
}
