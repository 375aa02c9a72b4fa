// Whether a unit starts at boot: the symlinks that its [Install] section asks for.
import type { FileSystem } from '../fs/file-system.ts'
import { dirname } from '../fs/path.ts'
import {
  adminUnitDirectory,
  listSetting,
  loadUnitFile,
  runtimeUnitDirectory,
  unitDirectories,
  unitName,
} from './unit-file.ts'

function wantedLinks(fs: FileSystem, name: string, directory: string = adminUnitDirectory): string[] {
  const file = loadUnitFile(fs, name)
  return [
    ...listSetting(file, 'Install.Alias'),
    ...listSetting(file, 'Install.WantedBy').map((target) => `${target}.wants/${name}`),
    ...listSetting(file, 'Install.RequiredBy').map((target) => `${target}.requires/${name}`),
  ].map((path) => `${directory}/${path}`)
}

function existingLinks(fs: FileSystem, name: string, directory: string = adminUnitDirectory): string[] {
  const inTargets = fs.tryReaddir(directory).map((entry) => `${directory}/${entry}/${name}`)
  return [...new Set([...wantedLinks(fs, name, directory), ...inTargets])].filter(
    (path) => fs.tryLstat(path)?.type === 'symlink',
  )
}

type Enablement = 'enabled' | 'enabled-runtime' | 'disabled' | 'static' | 'masked' | 'masked-runtime' | 'not-found'

export function enablementOf(fs: FileSystem, name: string): Enablement {
  const { state } = loadUnitFile(fs, name)
  const isIn = (directory: string): boolean => fs.tryLstat(`${directory}/${name}`) !== undefined
  if (state === 'masked') return isIn(runtimeUnitDirectory) && !isIn(adminUnitDirectory) ? 'masked-runtime' : state
  if (state === 'not-found') return state
  if (existingLinks(fs, name).length > 0) return 'enabled'
  if (existingLinks(fs, name, runtimeUnitDirectory).length > 0) return 'enabled-runtime'
  return wantedLinks(fs, name).length > 0 ? 'disabled' : 'static'
}

/** Returns systemctl's message for each change, as do `enable` and `disable`. */
export function createLink(fs: FileSystem, target: string, path: string): string[] {
  if (fs.tryLstat(path)) return []
  fs.mkdir(dirname(path), { recursive: true })
  fs.symlink(target, path)
  return [`Created symlink '${path}' → '${target}'.`]
}

export function enable(fs: FileSystem, name: string, directory: string = adminUnitDirectory): string[] {
  return wantedLinks(fs, name, directory).flatMap((path) => createLink(fs, loadUnitFile(fs, name).paths[0] ?? '', path))
}

export function disable(fs: FileSystem, name: string, directory: string = adminUnitDirectory): string[] {
  return existingLinks(fs, name, directory).map((path) => {
    fs.unlink(path)
    return `Removed '${path}'.`
  })
}

export function listUnitFiles(fs: FileSystem): string[] {
  const names = unitDirectories.flatMap((directory) => fs.tryReaddir(directory))
  return [...new Set(names)].filter((name) => unitName(name) === name).sort()
}
