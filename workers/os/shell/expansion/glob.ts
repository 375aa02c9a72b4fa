// Pathname expansion.
import type { FileSystem } from '../../fs/file-system.ts'
import { checkWordCount } from '../state/errors.ts'
import { Pattern } from './pattern.ts'

/** The sorted paths that match. Undefined if the pattern has no wildcard. */
export function glob(fs: FileSystem, source: string, options: ReadonlySet<string>): string[] | undefined {
  const extglob = options.has('extglob')
  const components = source.split('/').map((text) => ({ text, literal: new Pattern(text, { extglob }).literal }))
  if (components.every(({ literal }) => literal !== undefined)) return undefined
  const list = (directory: string, showsHidden: boolean) =>
    fs.tryReaddir(directory || '.').filter((name) => showsHidden || options.has('dotglob') || !name.startsWith('.'))
  const descendants = (directory: string): string[] =>
    list(directory, false).flatMap((name) => {
      const path = directory + name
      return fs.tryLstat(path)?.type === 'directory' ? [path, ...descendants(`${path}/`)] : [path]
    })
  let paths = ['']
  for (const [index, { text, literal }] of components.entries()) {
    const slash = index === components.length - 1 ? '' : '/'
    const pattern = new Pattern(text, { extglob, ignoreCase: options.has('nocaseglob') })
    const matchesIn = (directory: string): string[] => {
      if (literal !== undefined) return [directory + literal + slash]
      if (text === '**' && options.has('globstar'))
        return [directory, ...descendants(directory).map((path) => path + slash)]
      return list(directory, /^\\?\./.test(text))
        .filter((name) => pattern.matches(name))
        .map((name) => directory + name + slash)
    }
    let count = 0
    paths = paths.flatMap((directory) => {
      const found = matchesIn(directory)
      count += found.length
      checkWordCount(count)
      return found
    })
  }
  return paths
    .filter((path) => (path.endsWith('/') ? fs.tryStat(path)?.type === 'directory' : fs.tryLstat(path)))
    .sort()
}
