// Conventions shared by the configuration files in /etc.
import type { FileSystem } from '../fs/file-system.ts'

/** The `*.conf` files of several directories, sorted by name. A file hides those of the same name in later directories. */
export function configFiles(fs: FileSystem, directories: readonly string[]): string[] {
  const byName = new Map<string, string>()
  for (const directory of directories.toReversed())
    for (const name of fs.tryReaddir(directory)) if (name.endsWith('.conf')) byName.set(name, `${directory}/${name}`)
  return [...byName.keys()].sort().map((name) => byName.get(name) ?? '')
}

/** Trimmed lines, without blank ones and comments. */
export function configLines(text = ''): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line))
}
