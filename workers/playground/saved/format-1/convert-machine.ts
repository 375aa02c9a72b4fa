// A format 1 disk was a flat map of paths. Owners, modes and packages are added when it is restored (legacy-disk.ts).
import { extractEtcd } from '#workers/cluster/checkpoint/etcd-files.ts'
import { isStaticPodManifest, type MachineState } from '#workers/cluster/checkpoint/machine-state.ts'
import type { DiskEntry } from '#workers/os/fs/disk-entries.ts'
import { podCidrFile } from '#workers/os/net/cni-config.ts'
import type { Format1Machine } from './engine.js'

/** Caches, and what the kernel, systemd or an image now provides. */
const obsolete =
  /\/\.kube\/cache\/|^\/(proc|dev|run\/systemd)\/|^\/var\/lib\/containerd\/rootfs\/\w+\/etc\/resolv\.conf$/
/** It held no CNI configuration, only the node's pod CIDR. */
const oldPodCidrFile = '/etc/cni/net.d/10-containerd-net.conflist'
const directoryMarker = /\/(\.folder)?$/

export function convertMachine(machine: Format1Machine, atMs: number): MachineState {
  const { name, on, bootedAtMs, stoppedUnits, stock, files } = machine
  const entries = [...stock.keys()]
    .filter((path) => !files.has(path))
    .map((path): DiskEntry => ({ type: 'deleted', path }))
  for (const [path, records] of files) {
    const isStock = stock.get(path) === records.at(-1)
    const isRelease = /\/rootfs\/\w+\/usr\/bin\//.test(path) && /^v[\d.]+$/.test(String(records[0]))
    if (!isRelease && (!isStock || isStaticPodManifest(path)))
      entries.push(entryOf(path === oldPodCidrFile ? podCidrFile : path, records, isStock ? 0 : atMs))
  }
  const units = Object.fromEntries(stoppedUnits.map((unit) => [unit, 'dead' as const]))
  const kept = entries.filter(({ path }) => !obsolete.test(path))
  return { name, on, runtime: { bootedAtMs, units }, isFormat1: true, ...extractEtcd(kept) }
}

function entryOf(path: string, records: readonly unknown[], modifiedAtMs: number): DiskEntry {
  const owner = { uid: 0, gid: 0, modifiedAtMs }
  if (directoryMarker.test(path)) {
    const directory = path.replace(directoryMarker, '')
    return { type: 'directory', path: directory, mode: directory.endsWith('/tmp') ? 0o1777 : 0o755, ...owner }
  }
  const data = records.every((record) => typeof record === 'string') ? records.join('') : records
  return { type: 'file', path, mode: 0o644, ...owner, data }
}
