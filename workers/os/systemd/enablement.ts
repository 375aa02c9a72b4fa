// Whether a unit starts at boot: the symlinks that its [Install] section asks for.
import type { FileSystem } from '../fs/file-system.ts'
import { dirname } from '../fs/path.ts'
import { adminUnitDirectory, listSetting, loadUnitFile, unitDirectories, unitName } from './unit-file.ts'

function wantedLinks(fs: FileSystem, name: string): string[] {
  const file = loadUnitFile(fs, name)
  return [
    ...listSetting(file, 'Install.Alias'),
    ...listSetting(file, 'Install.WantedBy').map((target) => `${target}.wants/${name}`),
    ...listSetting(file, 'Install.RequiredBy').map((target) => `${target}.requires/${name}`),
  ].map((path) => `${adminUnitDirectory}/${path}`)
}

function existingLinks(fs: FileSystem, name: string): string[] {
  const inTargets = fs.tryReaddir(adminUnitDirectory).map((entry) => `${adminUnitDirectory}/${entry}/${name}`)
  return [...new Set([...wantedLinks(fs, name), ...inTargets])].filter((path) => fs.tryLstat(path)?.type === 'symlink')
}

export function enablementOf(fs: FileSystem, name: string): 'enabled' | 'disabled' | 'static' | 'masked' | 'not-found' {
  const { state } = loadUnitFile(fs, name)
  if (state === 'masked' || state === 'not-found') return state
  return existingLinks(fs, name).length > 0 ? 'enabled' : wantedLinks(fs, name).length > 0 ? 'disabled' : 'static'
}

/** Returns systemctl's message for each change, as do `enable` and `disable`. */
export function createLink(fs: FileSystem, target: string, path: string): string[] {
  if (fs.tryLstat(path)) return []
  fs.mkdir(dirname(path), { recursive: true })
  fs.symlink(target, path)
  return [`Created symlink '${path}' → '${target}'.`]
}

export function enable(fs: FileSystem, name: string): string[] {
  return wantedLinks(fs, name).flatMap((path) => createLink(fs, loadUnitFile(fs, name).paths[0] ?? '', path))
}

export function disable(fs: FileSystem, name: string): string[] {
  return existingLinks(fs, name).map((path) => {
    fs.unlink(path)
    return `Removed '${path}'.`
  })
}

export function listUnitFiles(fs: FileSystem): string[] {
  const names = unitDirectories.flatMap((directory) => fs.tryReaddir(directory))
  return [...new Set(names)].filter((name) => unitName(name) === name).sort()
}
