// Looks at a file for the editor. That is no input, and no use of a draft, so it reads inodes and changes nothing.
import { maxBufferLength, nameOfPath } from '#common/recording/home-files.ts'
import { isUtf8 } from '../../apimachinery/bytes-in-text.ts'
import type { DiskFile, FileAddress, FileProject } from '../../contract/files.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import { absolutePath, basename, dirname } from '../../os/fs/path.ts'
import type { Process } from '../../simulation/process.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { userFileSystem } from './user-file-system.ts'

const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** `saved` is what the editor last wrote there, and `shown` what it last read. It can show either, whatever that holds. */
export function readDiskFile(
  simulation: Simulation,
  { name, machine }: FileAddress,
  saved?: string,
  shown?: string,
): DiskFile {
  const fs = userFileSystem(simulation, machine)
  if (!fs) return { name, obstacle: 'unreadable' }
  const path = absolutePath(fs.cwd, name)
  // Entering /proc/PID creates a container's root on demand.
  if (path.startsWith('/proc/')) return { name, obstacle: 'not-a-file' }
  const processes = [...(simulation.machine(machine ?? 'laptop')?.processes ?? [])]
  const project = projectOf(fs, path)
  return {
    name,
    saved,
    ...contentOf(fs, path, [saved, shown]),
    isLocked: processes.some((process) => isEditing(process, path)),
    project: project && { ...project, directory: nameOfPath(project.directory, machine) },
  }
}

function contentOf(fs: FileSystem, path: string, known: readonly unknown[]): Pick<DiskFile, 'text' | 'obstacle'> {
  const found = fs.walk(path)
  if (typeof found === 'string') return found === 'EACCES' || found === 'ELOOP' ? { obstacle: 'unreadable' } : {}
  const { inode } = found
  if (!inode) return {}
  if (inode.type !== 'file' || inode.driver) return { obstacle: 'not-a-file' }
  if (!inode.permits(fs.credentials, 4)) return { obstacle: 'unreadable' }
  const text = inode.data.length === 0 ? '' : inode.data
  if (typeof text !== 'string' || inode.paddingBytes > 0) return { obstacle: 'binary' }
  if (known.includes(text)) return { text }
  if (text.length > maxBufferLength) return { obstacle: 'too-large' }
  return isUtf8(text) && !text.includes('\0') && !text.startsWith('\x7fELF') ? { text } : { obstacle: 'binary' }
}

export function isTextEditor({ name, options }: Process): boolean {
  return /^(vim?|nano|ex)$/.test(basename(options.calledAs ?? name))
}

function isEditing(process: Process, path: string): boolean {
  const { args = [] } = process.options
  return (
    isTextEditor(process) &&
    !process.container &&
    args.some((argument) => absolutePath(process.fs.cwd, argument) === path)
  )
}

/** The chart around a file, or the nearest kustomization that names it. A subchart belongs to its parent. */
function projectOf(fs: FileSystem, path: string): FileProject | undefined {
  for (let directory = dirname(path); directory !== '/'; directory = dirname(directory)) {
    if (fs.access(`${directory}/Chart.yaml`)) {
      const isSubchart = basename(dirname(directory)) === 'charts' && fs.access(`${directory}/../../Chart.yaml`)
      if (!isSubchart) return { type: 'chart', directory }
    }
    const text = kustomizationNames.map((name) => fs.tryLocate(`${directory}/${name}`)?.inode.text ?? '').join('\n')
    const words = text.replace(/#.*/g, '').match(/[^\s"'=,[\]{}]+/g) ?? []
    if (words.some((word) => absolutePath(directory, word) === path)) return { type: 'kustomization', directory }
  }
  return undefined
}
