// A machine's files, units and processes for the inspector. Looking is not an input, so nothing here may change state.

import { encodeBase64 } from '../apimachinery/base64.ts'
import { isUtf8 } from '../apimachinery/bytes-in-text.ts'
import { contextNamespace } from '../client-go/context-namespace.ts'
import { imageScript } from '../cluster/local-cluster/image-script.ts'
import type { FileView, MachineDetails, MachineQuery, ProcessView, UnitView } from '../contract/machine-details.ts'
import { ErrnoError } from '../os/fs/errno.ts'
import type { FileSystem } from '../os/fs/file-system.ts'
import { enablementOf, listUnitFiles } from '../os/systemd/enablement.ts'
import { Systemd } from '../os/systemd/systemd.ts'
import { loadUnitFile, setting } from '../os/systemd/unit-file.ts'
import { groupName, userName } from '../os/users/accounts.ts'
import type { Machine } from '../simulation/machine.ts'
import { visibleProcesses } from '../simulation/process-table.ts'

const maxEntries = 1000
const maxPreviewBytes = 200_000

export function machineDetails(machine: Machine, query: MachineQuery): MachineDetails {
  if (query.type === 'units') return { type: 'units', units: unitsOf(machine) }
  if (query.type === 'processes') return { type: 'processes', processes: machine.on ? processTree(machine) : [] }
  try {
    if (query.type === 'image-script') return { type: 'image-script', base64: encodeBase64(imageScript(machine)) }
    const details = readPath(machine.disk.fs, query.path)
    if (query.type === 'path' || details.type !== 'file') return details
    return { type: 'kubeconfig', namespace: contextNamespace(details.text) }
  } catch (error) {
    if (!(error instanceof ErrnoError)) throw error
    return { type: 'error', message: error.message }
  }
}

function readPath(fs: FileSystem, path: string): MachineDetails {
  if (entersProcessDirectory(fs, path)) return { type: 'file', text: undefined }
  const stat = fs.stat(path)
  if (stat.type === 'directory') {
    const names = fs.readdir(path).sort()
    const entries = names.slice(0, maxEntries).map((name) => describeFile(fs, `${path}/${name}`, name))
    return { type: 'directory', entries, omitted: names.length - entries.length }
  }
  const text = stat.type === 'file' && stat.size <= maxPreviewBytes ? fs.readFile(path) : undefined
  const isText = text !== undefined && isUtf8(text) && !text.includes('\0') && !text.startsWith('\x7fELF')
  return { type: 'file', text: isText ? text : undefined }
}

/** Entering /proc/PID creates a container's root on demand, which would change the run. */
function entersProcessDirectory(fs: FileSystem, path: string): boolean {
  let resolved = ''
  for (const name of path.split('/').filter(Boolean)) {
    const next = `${resolved}/${name}`
    if (/\/proc\/(\d+|self)\b/.test(next)) return true
    if (fs.lstat(next).type === 'symlink' && /proc\/(\d+|self)\b/.test(fs.readlink(next))) return true
    resolved = fs.realpath(next)
  }
  return false
}

function describeFile(fs: FileSystem, path: string, name: string): FileView {
  const stat = fs.lstat(path)
  return {
    name,
    type: stat.type,
    mode: stat.mode,
    owner: `${userName(fs, stat.uid)}:${groupName(fs, stat.gid)}`,
    sizeBytes: stat.type === 'file' ? stat.size : 0,
    ...(stat.type === 'symlink' && { target: fs.readlink(path) }),
  }
}

/** Loaded units, and unit files that systemd has not loaded. */
function unitsOf({ init, disk: { fs } }: Machine): UnitView[] {
  const loaded = init instanceof Systemd ? init.units : undefined
  return [...new Set([...(loaded?.keys() ?? []), ...listUnitFiles(fs)])]
    .filter((name) => !name.endsWith('.target') && (loaded?.has(name) || !isAlias(fs, name)))
    .sort()
    .map((name) => {
      const unit = loaded?.get(name)
      return {
        name,
        description: unit?.description ?? setting(loadUnitFile(fs, name), 'Unit.Description') ?? '',
        activeState: unit?.activeState ?? 'inactive',
        subState: unit?.subState ?? 'dead',
        enablement: enablementOf(fs, name),
        ...(unit?.main?.alive && { pid: unit.main.pid }),
      }
    })
}

/** sshd.service is a symlink to ssh.service, not a second unit. */
function isAlias(fs: FileSystem, name: string): boolean {
  const { state, paths } = loadUnitFile(fs, name)
  return state === 'loaded' && !fs.realpath(paths[0] ?? '').endsWith(`/${name}`)
}

/** Depth first, like `ps --forest`. */
function processTree({ processes, disk: { fs } }: Machine): ProcessView[] {
  const all = visibleProcesses(processes, undefined)
  const descendants = (parent: number, depth: number): ProcessView[] =>
    all
      .filter(({ ppid }) => ppid === parent)
      .flatMap(({ pid, uid, argv }) => [
        { pid, depth, user: userName(fs, uid), command: argv.join(' ') },
        ...descendants(pid, depth + 1),
      ])
  return descendants(0, 0)
}
