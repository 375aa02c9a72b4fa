// What `npm install` writes. A package's directory has only a package.json, whose key `wheelhouse` names the bundled code, or is
// false for a package that is not bundled. guest/core/resolve.ts reads it. Saved runs hold these files, so keep the names of units.
import type { FileSystem } from '../../os/fs/file-system.ts'
import { type BundledPackage, catalog } from '../generated/catalog.js'

/** In node_modules: a package with unknown dependencies is installed, so any other package or command may be too. */
export const incompleteMarker = '.incomplete'

export type Manifest = {
  readonly name?: string
  readonly version?: string
  readonly scripts?: Readonly<Record<string, string>>
  readonly workspaces?: unknown
  readonly wheelhouse?: string | false
} & Partial<Readonly<Record<DependencyField, Readonly<Record<string, string>>>>>

export type DependencyField = 'dependencies' | 'devDependencies' | 'optionalDependencies'

/** Only the major version of a range counts. */
export function bundledPackage(name: string, range: string): BundledPackage | undefined {
  const allows = (alternative: string, [first, last = first]: BundledPackage['majors']): boolean => {
    if (/^(latest|\*|x|)$/.test(alternative)) return true
    const major = Number(/^[\^~=>v\s]*(\d+)/.exec(alternative)?.[1])
    return major <= last && (major >= first || /^>[^<]*$/.test(alternative))
  }
  return catalog.find((one) => one.name === name && range.split('||').some((part) => allows(part.trim(), one.majors)))
}

/** An adapter has the API of the version that was asked for. */
export function installedVersion(name: string, range: string): string {
  const bundled = bundledPackage(name, range)
  const [major = bundled?.majors.at(-1) ?? 0, minor = 0, patch = 0] = range.match(/\d+/g) ?? []
  return bundled?.version ?? `${major}.${minor}.${patch}`
}

export function writePackage(fs: FileSystem, modules: string, name: string, range: string): void {
  fs.mkdir(`${modules}/${name}`, { recursive: true })
  const wheelhouse = bundledPackage(name, range)?.unit ?? false
  writeJson(fs, `${modules}/${name}/package.json`, { name, version: installedVersion(name, range), wheelhouse })
}

export function writeJson(fs: FileSystem, path: string, value: unknown): void {
  fs.writeFile(path, `${JSON.stringify(value, undefined, 2)}\n`)
}

/** From the path itself up to the root, which is ''. */
export function ancestors(path: string): string[] {
  const names = path.replace(/\/$/, '').split('/')
  return names.map((_, at) => names.slice(0, names.length - at).join('/'))
}

/** The bundled packages that code at any of these paths can require. */
export function installedUnits(fs: FileSystem, paths: readonly string[]): string[] {
  const directories = [...new Set(paths.flatMap(ancestors))]
    .map((path) => `${path}/node_modules`)
    .filter((path) => fs.access(path))
  const isInstalled = ({ name, unit }: BundledPackage): boolean =>
    directories.some((modules) => fs.tryRead(`${modules}/${name}/package.json`)?.includes(`"wheelhouse": "${unit}"`))
  return catalog.filter(isInstalled).map(({ unit }) => unit)
}
