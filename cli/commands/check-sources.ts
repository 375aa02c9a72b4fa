// Finds what `wheelhouse check` installs: files, charts and kustomizations. A file that is left out is named.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { ignoreRules } from '../../workers/clients/helm/chart/directory.ts'
import { readManifests } from '../../workers/clients/kubectl/resource/manifest-reader.ts'
import type { DirectorySource, Report, Source } from '../../workers/sdk/api.ts'
import { decodeContent, sourceName } from '../../workers/sdk/install/read-source.ts'
import { type Flags, OperandError, UsageError } from '../flags.ts'
import { readLimited } from '../read-limited.ts'

type Found = { sources: Source[]; readonly skipped: Report['coverage']['skipped'] }

const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export async function findSources(flags: Flags): Promise<Found> {
  const found: Found = { sources: [], skipped: [] }
  for (const path of new Set(flags.operands)) {
    if (/^https?:\/\//.test(path)) found.sources.push({ url: path })
    else if (path === '-') found.sources.push({ file: '<stdin>', content: await buffer(process.stdin) })
    else readOperand(path, flags, found)
  }
  const unused = ['f', 'values', 'set', 'release'].some((name) => flags.has(name))
  if (unused && !found.sources.some((source) => 'tool' in source && source.tool === 'helm'))
    throw new UsageError('--values, --set and --release need the directory of a chart')
  return { ...found, sources: [...new Map(found.sources.map((one) => [resolve(sourceName(one)), one])).values()] }
}

function readOperand(path: string, flags: Flags, found: Found): void {
  const own: Found = { sources: [], skipped: found.skipped }
  const isRecursive = flags.has('R') || flags.has('recursive')
  try {
    if (statSync(path).isDirectory()) readDirectory(path, flags, isRecursive, own)
    else if (['Chart.yaml', ...kustomizationNames].includes(basename(path)))
      readDirectory(dirname(path), flags, false, own)
    else own.sources.push({ file: path, content: readLimited(path) })
  } catch (error) {
    const { code, message, path: failed = path } = error as NodeJS.ErrnoException
    throw new OperandError(`cannot read ${failed}: ${code === 'ENOENT' ? 'no such file or directory' : message}`)
  }
  if (own.sources.length === 0)
    throw new OperandError(
      `cannot read ${path}: it has no .yaml, .yml or .json file${isRecursive ? '' : '. Add -R to read subdirectories'}`,
    )
  found.sources.push(...withoutBases(own.sources))
}

/** In kubectl's order: files and directories together, by name. Unlike kubectl, without hidden directories such as `.github`. */
function readDirectory(directory: string, flags: Flags, isRecursive: boolean, found: Found): void {
  const built = readBuilt(directory, flags)
  if (built) found.sources.push(built)
  for (const entry of readdirSync(directory, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const file = join(directory, entry.name)
    if (entry.isDirectory()) {
      if (built || entry.name.startsWith('.')) continue
      if (isRecursive && entry.name !== 'node_modules') readDirectory(file, flags, true, found)
      else
        found.skipped.push({ file, reason: isRecursive ? 'installed packages' : 'a subdirectory. Add -R to read it' })
    } else if (/\.(ya?ml|json)$/.test(entry.name)) {
      if (built?.tool === 'kustomize' && Object.hasOwn(built.files, entry.name)) continue
      const content = readLimited(file)
      if (!built || /^apiVersion: *["']?wheelhouse\//m.test(decodeContent(content)))
        found.sources.push({ file, content })
      else if (built.tool === 'kustomize') found.skipped.push({ file, reason: 'the kustomization does not list it' })
    } else if (!built && /\.(ya?ml|json)($|\.)/i.test(entry.name))
      found.skipped.push({ file, reason: 'kubectl reads only names that end in .yaml, .yml or .json' })
  }
}

function readBuilt(directory: string, flags: Flags): DirectorySource | undefined {
  const contents = (paths: Iterable<string>): DirectorySource['files'] =>
    Object.fromEntries([...paths].map((path) => [relative(directory, path).replaceAll(sep, '/'), readLimited(path)]))
  if (kustomizationIn(directory))
    return { tool: 'kustomize', directory, files: contents(kustomizeFiles(directory, new Set())) }
  if (!existsSync(join(directory, 'Chart.yaml'))) return undefined
  if (flags.has('f') && flags.has('values')) throw new Error('use either -f or --values, because their order matters')
  return {
    tool: 'helm',
    directory,
    files: contents(chartFiles(directory, ignoredBy(directory), [])),
    values: [...flags.list('f'), ...flags.list('values')].map((path) => readLimited(path)),
    ...(flags.has('set') && { set: [flags.list('set').join()] }),
    ...(flags.has('release') && { release: flags.text('release') }),
  }
}

/** Keeps what Helm would ignore out of the copy. */
function ignoredBy(chart: string): (directory: string) => boolean {
  const path = join(chart, '.helmignore')
  const isIgnored = ignoreRules(`.git\nnode_modules\n${existsSync(path) ? readFileSync(path, 'utf8') : ''}`)
  return (directory) => isIgnored(relative(chart, directory).replaceAll(sep, '/'), true)
}

/** Follows links, as Helm does. */
function chartFiles(
  directory: string,
  isIgnored: (directory: string) => boolean,
  parents: readonly string[],
): string[] {
  const real = realpathSync(directory)
  if (parents.includes(real)) return []
  return readdirSync(directory)
    .sort()
    .flatMap((name) => {
      const path = join(directory, name)
      const stats = statSync(path)
      if (stats.isDirectory()) return isIgnored(path) ? [] : chartFiles(path, isIgnored, [...parents, real])
      return stats.isFile() ? [path] : []
    })
}

function kustomizationIn(directory: string): string | undefined {
  return kustomizationNames.map((name) => resolve(directory, name)).find(existsSync)
}

/** Many fields name files, so every value is tried as a path. Like kustomize, it reads no file outside a kustomization's directory. */
function kustomizeFiles(directory: string, files: Set<string>): Set<string> {
  const visit = (file: string, hasPaths: boolean): void => {
    if (files.has(file)) return
    files.add(file)
    const text = decodeContent(readLimited(file))
    if (!hasPaths && !/^apiVersion: builtin/m.test(text)) return
    for (const word of readManifests(text).documents.flatMap(({ value }) => stringsIn(value))) {
      const path = resolve(directory, word.replace(/^[\w.-]+=/, ''))
      if (!existsSync(path)) continue
      if (statSync(path).isDirectory()) kustomizeFiles(path, files)
      else if (realpathSync(path).startsWith(realpathSync(directory) + sep)) visit(path, false)
    }
  }
  const kustomization = kustomizationIn(directory)
  if (kustomization) visit(kustomization, true)
  return files
}

function stringsIn(value: unknown): string[] {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn)
}

/** A base is checked through its overlay. Two overlays of one base are alternatives, and cannot share a cluster. */
function withoutBases(sources: readonly Source[]): Source[] {
  const kustomizations = sources.filter((one): one is DirectorySource => 'tool' in one && one.tool === 'kustomize')
  const pathsOf = ({ directory, files }: DirectorySource): string[] =>
    Object.keys(files).map((path) => resolve(directory, path))
  const includes = (a: DirectorySource, b: DirectorySource): boolean =>
    pathsOf(a).includes(kustomizationIn(b.directory) ?? '')
  const bases = new Set<Source>(
    kustomizations.filter((one) => kustomizations.some((other) => includes(other, one) && !includes(one, other))),
  )
  const owners = new Map<string, string>()
  for (const overlay of kustomizations.filter((one) => !bases.has(one)))
    for (const path of pathsOf(overlay)) {
      if (owners.has(path))
        throw new UsageError(
          `${owners.get(path)} and ${overlay.directory} are overlays of the same base. Check one at a time.`,
        )
      owners.set(path, overlay.directory)
    }
  return sources.filter((one) => !bases.has(one))
}
