// Derives the names, tags and versions of the Docker Official Images from the history of their library files.
// Usage: node --import tsx scripts/gen-official-images.ts CLONE_OF_DOCKER_LIBRARY_OFFICIAL_IMAGES && npm run format
// Another version for an existing tag can stop a stored database, so see "Changing the simulation" in docs/contributing/recording-format.md.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import {
  isPublished,
  numberIn,
  type PublishedTags,
  shapeOf,
  versionOfTag,
} from '../workers/addons/registry/published-tags.ts'
import { compareVersions } from '../workers/lib/compare-versions.ts'

const modeled =
  'alpine busybox centos debian hello-world httpd memcached mongo mysql nginx node perl postgres python redis registry ubuntu'
/** How many numbers VERSION_ID has in /etc/os-release. */
const versionParts: Readonly<Record<string, number>> = { centos: 1, debian: 1, ubuntu: 2 }

const [, , clone] = process.argv
if (!clone) throw new Error('Give the directory of a clone of github.com/docker-library/official-images.')
const log = (...args: string[]): string =>
  execFileSync('git', ['-C', clone, 'log', '--first-parent', '-m', ...args], { encoding: 'utf8', maxBuffer: 2 ** 29 })

/** The tags of each image that a commit adds. Until 2016, a line was `TAG: URL@COMMIT DIRECTORY`. */
function imagesIn(patch: string): string[][] {
  const bySource = new Map<string, string[]>()
  for (const [, tag = '', source = ''] of patch.matchAll(/^\+([\w.-]+): +(\S+:\/\/\S+@.*)/gm))
    bySource.set(source, [...(bySource.get(source) ?? []), tag])
  const listed = [...patch.matchAll(/^\+(?:Shared)?Tags: *(.*)/gm)].map(([, tags = '']) => tags.match(/[^\s,]+/g) ?? [])
  return [...bySource.values(), ...listed].map((tags) => tags.filter((tag) => !/windows|nanoserver/.test(tag)))
}

/** Each tag with the last version that it stood for, or ''. */
function historyOf(name: string): Map<string, string> {
  const history = new Map<string, string>()
  for (const tags of log('--reverse', '-U0', '--format=%x00', '--', `library/${name}`).split('\0').flatMap(imagesIn)) {
    const [longest = []] = tags
      .map((tag) => /^(?:centos)?(\d{1,2}(\.\d+)*)(?!\d|bit|\dbit)/.exec(tag)?.[1]?.split('.') ?? [])
      .sort((a, b) => b.length - a.length)
    for (const tag of tags) history.set(tag, longest.slice(0, versionParts[name]).join('.'))
  }
  return history
}

/** A line that the library file still lists may go on for this many releases. */
const headroom = 12

function limitsOf(name: string, tags: readonly string[]): string {
  const git = (...args: string[]): string => execFileSync('git', ['-C', clone ?? '', ...args], { encoding: 'utf8' })
  const file = git('ls-tree', 'HEAD', `library/${name}`) && git('show', `HEAD:library/${name}`)
  const current = imagesIn(file.replace(/^/gm, '+')).flat()
  const last = new Map<string, number>()
  for (const parts of tags.map((tag) => numberIn(tag).split('.')))
    for (const depth of [1, 2].filter((one) => one < parts.length)) {
      const line = `${parts.slice(0, depth).join('.')}.`
      last.set(line, Math.max(last.get(line) ?? 0, Number(parts[depth])))
    }
  return [...last]
    .map(([line, number]) => line + (number + (current.some((tag) => tag.startsWith(line)) ? headroom : 0)))
    .sort(compareVersions)
    .join(' ')
}

function summarize(name: string, history: ReadonlyMap<string, string>): PublishedTags {
  const tags = [...history.keys()].sort((a, b) => a.split('-').length - b.split('-').length || (a < b ? -1 : 1))
  const numbers = tags.flatMap((tag) => /^\d{1,2}(\.\d+|(?=$|-|beta|rc))/.exec(tag)?.[0] ?? []).sort(compareVersions)
  const shapes = (words: string[]): string => [...new Set(words.map(shapeOf))].sort().join(' ')
  const versions: Record<string, string> = { latest: history.get('latest') ?? '' }
  const table: PublishedTags = {
    first: shapes(tags.flatMap((tag) => tag.split('-', 1))),
    rest: shapes(tags.flatMap((tag) => tag.split('-').slice(1))),
    lastMinors: Object.fromEntries(numbers.map((one) => [Number.parseInt(one, 10), Number(one.split('.')[1] ?? 0)])),
    oldest: numbers.find((one) => one.includes('.')) ?? '',
    limits: limitsOf(name, tags),
    versions,
  }
  for (const tag of tags) {
    const [version = '', derived = ''] = [history.get(tag), versionOfTag(table, tag)]
    // A variant is listed only if it stayed behind by a whole line. Only Node.js has too many minor releases for that.
    const parts = tag.includes('-') ? (history.has('argon') ? 1 : 2) : undefined
    const [own = '', other = ''] = [version, derived].map((one) => one.split('.', parts).join('.'))
    if (version && (!derived || compareVersions(own, other) !== 0) && !/\d{8}/.test(tag)) versions[tag] = version
  }
  return table
}

const histories = modeled.split(' ').map((name) => [name, historyOf(name)] as const)
const tables = Object.fromEntries(histories.map(([name, history]) => [name, summarize(name, history)]))
for (const [name, history] of histories) {
  const table = tables[name]
  const refused = [...history.keys()].filter((tag) => !table || !isPublished(table, tag, []))
  if (refused.length > 0) throw new Error(`${name} would refuse ${refused.join(', ')}`)
}
const source = `github.com/docker-library/official-images at ${log('-1', '--format=%h (%cs)').trim()}`
const names = new Set(log('--name-only', '--format=', '--', 'library').match(/(?<=^library\/)[a-z][\w.-]*$/gm))
const others = [...names].filter((name) => !tables[name]).sort()
writeFileSync('workers/addons/registry/official-tags.json', JSON.stringify({ source, tables }))
writeFileSync(
  'workers/well-known/official-names.ts',
  `// Generated by scripts/gen-official-images.ts from ${source}.
// The official images that are not in official-tags.json. Any other name without a user is a typing error.
export const otherOfficialNames: ReadonlySet<string> = new Set(
  \`${others.join(' ').replace(/(.{100}\S*) /g, '$1\n  ')}\`.split(/\\s+/),
)
`,
)
process.stdout.write(`All ${histories.reduce((sum, [, { size }]) => sum + size, 0)} published Linux tags pull.\n`)
