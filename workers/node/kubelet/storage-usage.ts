// What lies on the node's disk, as /stats/summary tells it: the file system, what images take of it, and each pod's volumes.
// Like pkg/kubelet/server/stats/volume_stat_calculator.go. Claims are folders of the machine, which have no figures upstream.
import { integerValue } from '../../apimachinery/quantity.ts'
import type { Pod, Volume } from '../../apis/core/types.ts'
import type { Container as RuntimeContainer } from '../../protocols/cri.ts'
import { type DiskUsage, diskUsage, sumOfUsage } from '../../simulation/disk-usage.ts'
import type { Host } from '../../simulation/host.ts'
import { volumeFolder } from './volume-manager.ts'

export type FsStats = DiskUsage & {
  readonly time: string
  readonly availableBytes: number
  readonly capacityBytes: number
  readonly inodesFree: number
  readonly inodes: number
}
type VolumeStats = FsStats & { readonly name: string }

/** What the machine's system itself takes. */
const system: DiskUsage = { usedBytes: 2.5 * 2 ** 30, inodesUsed: 76_000 }
/** As mkfs.ext4 makes them, and as tmpfs does. */
const bytesPerInode = { disk: 16_384, memory: 8192 }

/** A view of one file system, in which everybody sees the same room and what is theirs. */
export type FileSystem = (own: DiskUsage) => FsStats

export function fileSystem(host: Host, imageBytes: number, pods: readonly DiskUsage[]): FileSystem {
  const used = sumOfUsage([system, { usedBytes: imageBytes, inodesUsed: 0 }, ...pods])
  return viewOf(host.clock.timestamp(), host.machine.diskBytes, bytesPerInode.disk, used)
}

function viewOf(time: string, capacityBytes: number, perInode: number, used: DiskUsage): FileSystem {
  const inodes = Math.floor(capacityBytes / perInode)
  return (own) => ({
    time,
    availableBytes: Math.max(0, capacityBytes - used.usedBytes),
    capacityBytes,
    usedBytes: own.usedBytes,
    inodesFree: Math.max(0, inodes - used.inodesUsed),
    inodes,
    inodesUsed: own.inodesUsed,
  })
}

/** The node's own view: all that is used. */
export function wholeOf(fs: FileSystem): FsStats {
  const { capacityBytes, availableBytes, inodes, inodesFree } = fs({ usedBytes: 0, inodesUsed: 0 })
  return fs({ usedBytes: capacityBytes - availableBytes, inodesUsed: inodes - inodesFree })
}

export function logUsage({ disk }: Host, { id }: RuntimeContainer): DiskUsage {
  return diskUsage(disk, `/var/log/containers/${id}.log`)
}

export function volumeStats(host: Host, fs: FileSystem, pod: Pod): readonly VolumeStats[] {
  return (pod.spec.volumes ?? []).flatMap((volume): VolumeStats[] => {
    if (volume.hostPath || volume.persistentVolumeClaim || volume.ephemeral) return []
    const own = volumeUsage(host, pod, volume)
    const view = isInMemory(volume)
      ? viewOf(host.clock.timestamp(), memoryOf(host, pod), bytesPerInode.memory, own)
      : fs
    return [{ ...view(own), name: volume.name }]
  })
}

/** Volumes that count as the pod's ephemeral storage. */
export function ephemeralUsage(host: Host, pod: Pod): readonly DiskUsage[] {
  return (pod.spec.volumes ?? [])
    .filter((volume) => (volume.emptyDir && !isInMemory(volume)) || volume.configMap)
    .map((volume) => volumeUsage(host, pod, volume))
}

/**
 * Files that the kubelet puts there lie in a folder of their own, to which a link leads, and so does one to each file: a new
 * version takes the place of the old one at once. Folders take no room in memory.
 */
function volumeUsage({ disk }: Host, pod: Pod, volume: Volume): DiskUsage {
  const folder = volumeFolder(pod, volume)
  const { usedBytes, inodesUsed } = diskUsage(disk, folder)
  if (volume.emptyDir) return { usedBytes, inodesUsed }
  const files = disk.list(`${folder}/`).length
  const folders = inodesUsed - files
  const folderBytes = 4096 * (isInMemory(volume) ? -folders : 1)
  return { usedBytes: usedBytes + folderBytes, inodesUsed: inodesUsed + 2 + files }
}

function isInMemory(volume: Volume): boolean {
  const { emptyDir, secret, projected, downwardAPI } = volume
  return emptyDir?.medium === 'Memory' || [secret, projected, downwardAPI].some((source) => source !== undefined)
}

/** A volume in memory may take as much as the pod may, if it or all its containers have a limit. */
function memoryOf({ machine }: Host, { spec }: Pod): number {
  const limited = spec.resources?.limits?.['memory'] ? [spec] : spec.containers
  const limits = limited.map(({ resources }) => resources?.limits?.['memory'])
  return limits.every((limit) => limit !== undefined)
    ? limits.reduce((sum, limit) => sum + integerValue(limit), 0)
    : machine.memoryBytes
}
