// Files are filtered once, when they enter a cluster. What a .gitignore names, and credentials, stay out unless the user ticks them.
import ignore, { type Ignore } from 'ignore'
import { isCredentialFile } from '#common/recording/credentials.ts'

export type Withheld = 'ignored' | 'credential' | 'draft' | 'too-large'

/** A directory's name ends with a slash. `text` is read only where it decides. */
export type OfferedFile = {
  readonly name: string
  readonly text: () => Promise<string>
  readonly withheld?: Withheld | undefined
}

/** What is ticked as a whole: an entry of the top directory, or a withheld file or directory. */
export type FileGroup = {
  readonly name: string
  readonly paths: readonly string[]
  readonly withheld: Withheld | undefined
}

/** The withheld groups come last. */
export async function groupFiles(files: readonly OfferedFile[]): Promise<FileGroup[]> {
  const rules = new Map<string, Ignore>()
  for (const { name, text } of files)
    if (/(^|\/)\.gitignore$/.test(name))
      rules.set(
        name.slice(0, -'.gitignore'.length),
        ignore({ allowRelativePaths: true, ignorecase: false }).add(await text()),
      )
  const groups = new Map<string, FileGroup & { readonly paths: string[] }>()
  for (const file of files) {
    const ignored = ignoredPart(file.name, rules)
    const withheld =
      file.withheld ?? (ignored ? 'ignored' : isCredentialFile(file.name, await file.text()) ? 'credential' : undefined)
    const name = (withheld === 'ignored' && ignored) || (withheld ? file.name : file.name.replace(/(?<=\/).*/s, ''))
    const group = groups.get(name) ?? { name, paths: [], withheld }
    groups.set(name, group)
    group.paths.push(file.name)
  }
  return [...groups.values()].sort((a, b) => Number(Boolean(a.withheld)) - Number(Boolean(b.withheld)))
}

/** The file or its outermost ignored directory. As in git, the nearest .gitignore with a matching rule decides. */
function ignoredPart(path: string, rules: ReadonlyMap<string, Ignore>): string | undefined {
  const parts = [...path.matchAll(/[^/]+\/?/g)].map((match) => path.slice(0, match.index + match[0].length))
  return parts.find(
    (part, at) =>
      ['', ...parts.slice(0, at)]
        .map((directory) => rules.get(directory)?.test(part.slice(directory.length)))
        .findLast((result) => result?.ignored || result?.unignored)?.ignored,
  )
}
