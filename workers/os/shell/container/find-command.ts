// find: files by name, path, kind and depth, to tell or to delete.
import { matchesPattern } from '../grammar/pattern.ts'
import type { CommandScope } from './command.ts'
import { exists, isFolder, listFolder, removeTree } from './file-tree.ts'

const options = ['-name', '-path', '-type', '-mindepth', '-maxdepth']
const deepest = 50

export function find(args: readonly string[], scope: CommandScope): number {
  const first = args.findIndex((arg) => arg.startsWith('-'))
  const places = first < 0 ? args : args.slice(0, first)
  const rest = args.slice(places.length)
  const wanted = new Map<string, string>()
  let deletes = false
  while (rest.length > 0) {
    const word = rest.shift() ?? ''
    if (word === '-delete') deletes = true
    else if (options.includes(word)) wanted.set(word, rest.shift() ?? '')
    else if (word !== '-print') {
      scope.stderr(`find: unrecognized: ${word}\n`)
      return 1
    }
  }
  let status = 0
  for (const place of places.length > 0 ? places : ['.']) {
    if (exists(scope, place)) {
      const found = matching(scope, place, 0, wanted)
      // What is in a folder goes before the folder.
      for (const path of deletes ? found.reverse() : found) {
        const refusal = deletes ? removeTree(scope, path) : undefined
        if (!deletes) scope.stdout(`${path}\n`)
        else if (refusal !== undefined) {
          scope.stderr(`find: ${path}: ${refusal}\n`)
          status = 1
        }
      }
    } else {
      scope.stderr(`find: ${place}: No such file or directory\n`)
      status = 1
    }
  }
  return status
}

function matching(scope: CommandScope, path: string, depth: number, wanted: ReadonlyMap<string, string>): string[] {
  const folder = isFolder(scope, path)
  const [name, whole, type] = [wanted.get('-name'), wanted.get('-path'), wanted.get('-type')]
  const fits =
    depth >= Number(wanted.get('-mindepth') ?? 0) &&
    (name === undefined || matchesPattern(name, path.replace(/^.*\//, ''))) &&
    (whole === undefined || matchesPattern(whole, path)) &&
    (type === undefined || type === (folder ? 'd' : 'f'))
  const children = folder && depth < Number(wanted.get('-maxdepth') ?? deepest) ? listFolder(scope, path) : []
  const below = children.map((child) => `${path === '/' ? '' : path}/${child.replace(/\/$/, '')}`)
  return [...(fits ? [path] : []), ...below.flatMap((each) => matching(scope, each, depth + 1, wanted))]
}
