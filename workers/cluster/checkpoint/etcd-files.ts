// Converts between etcd's files and the form that a checkpoint holds.

import type { Lease } from '../../apis/coordination/types.ts'
import {
  type CompactedData,
  compactDataDirectory,
  snapshotFileOf,
} from '../../control-plane/etcd/compact-data-directory.ts'
import type { StateSnapshot } from '../../control-plane/etcd/state-machine.ts'
import type { Disk } from '../../os/fs/disk.ts'
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import type { KeyValue } from '../../protocols/etcd.ts'

export type EtcdDirectory = CompactedData & { readonly path: string }

const logFile = '/member/wal/0.wal'
const snapshotFile = '/member/snap/db'
const leaderLease = /^\/registry\/leases\/kube-system\/(kube-scheduler|(kube|cloud)-controller-manager)$/

/** Separates etcd's data directories from the other files of a disk. */
export function extractEtcd(entries: readonly DiskEntry[]): { files: DiskEntry[]; etcd: EtcdDirectory[] } {
  const etcd = entries.flatMap((entry) => {
    if (!entry.path.endsWith(logFile)) return []
    const path = entry.path.slice(0, -logFile.length)
    const snapshot = recordsOf(entries.find((other) => other.path === path + snapshotFile)).at(-1)
    const data = compactDataDirectory(recordsOf(entry), snapshot)
    return data ? [{ ...data, path }] : []
  })
  const extracted = new Set(etcd.flatMap(({ path }) => [path + logFile, path + snapshotFile]))
  return { etcd, files: entries.filter(({ path }) => !extracted.has(path)).map(withFlatVersions) }
}

export function installEtcd(disk: Disk, directory: EtcdDirectory): void {
  disk.writeLog(directory.path + logFile, directory.log)
  disk.install(directory.path + snapshotFile, snapshotFileOf({ ...directory, keys: directory.keys.map(released) }))
}

/** Restarted components have new identities and would wait 15 seconds for their own leases to expire. */
function released(kv: KeyValue): KeyValue {
  if (!leaderLease.test(kv.key) || typeof kv.value !== 'object') return kv
  const lease = kv.value as Lease
  return { ...kv, value: { ...lease, spec: { ...lease.spec, holderIdentity: '' } } }
}

function recordsOf(entry: DiskEntry | undefined): readonly unknown[] {
  return entry?.type === 'file' && typeof entry.data === 'object' ? entry.data : []
}

/** In a snapshot file each version of a key points to the one before, which JSON would write out again and again. */
function withFlatVersions(entry: DiskEntry): DiskEntry {
  const record = recordsOf(entry)[0] as Readonly<Record<string, Partial<StateSnapshot> | undefined>> | undefined
  for (const field of ['state', 'data']) {
    const store = record?.[field]?.store
    if (!store || entry.type !== 'file') continue
    const versions = store.versions.map(({ kv, deleted }) => ({ kv, deleted }))
    return { ...entry, data: [{ ...record, [field]: { ...record?.[field], store: { ...store, versions } } }] }
  }
  return entry
}
