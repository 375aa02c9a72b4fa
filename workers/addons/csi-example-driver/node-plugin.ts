// The CSI node service. There are no block devices, so staging copies a disk's files to the node, and changes are written
// back within a second.
import { registrationOf } from '../../apis/resource/driver-sockets.ts'
import { klog } from '../../component-base/klog.ts'
import { failConfig } from '../../component-base/run.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import { bindOf, listMounts, mount, unmount } from '../../os/fs/mounts.ts'
import { dirname } from '../../os/fs/path.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import { type CsiRequest, type CsiResponse, csiPluginType, nodeSocketOf } from '../../protocols/csi.ts'
import type { Http, HttpResponse } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { storagePort } from './controller-plugin.ts'
import { readContent, writeContent } from './disk-content.ts'
import { driverName, RpcError, serveCsi } from './rpc.ts'
import { SharedCopy, sharedAttachment } from './shared-volume.ts'

/** Kept beside the staging directory, so that a restarted plugin continues. */
type Staged = { readonly volumeId: string; readonly attachment: string }

const stagingRoot = `/var/lib/kubelet/plugins/kubernetes.io/csi/${driverName}`
const flushMs = 1000
const recordOf = (staging: string): string => `${dirname(staging)}/vol_data.json`
const deviceOf = (volumeId: string): string => `/dev/${volumeId.slice(0, 13)}`

export function runNodePlugin(host: Host): void {
  if (!host.fs.can('SYS_ADMIN')) failConfig('the node plugin mounts file systems and must run privileged')
  const plugin = new NodePlugin(host, host.env['STORAGE_HOST'] ?? failConfig('STORAGE_HOST is not set'))
  serveCsi(host, nodeSocketOf(driverName), (request) => plugin.handle(request))
  host.clock.every(flushMs, () => host.spawn(() => plugin.flushAll()))
  // What node-driver-registrar does for real drivers.
  host.disk.write(registrationOf(driverName), csiPluginType)
  host.onTerminate(() => {
    host.disk.remove(registrationOf(driverName))
    host.exit(0)
  })
}

class NodePlugin {
  readonly #host: Host
  readonly #storageHost: string
  /** The node's own view, as with `mountPropagation: Bidirectional`. */
  readonly #fs: FileSystem
  /** The content that the storage system has, by staging path. */
  readonly #flushed = new Map<string, string>()
  readonly #shared = new Map<string, SharedCopy>()
  #isFlushing = false

  constructor(host: Host, storageHost: string) {
    this.#host = host
    this.#storageHost = storageHost
    this.#fs = host.kernel.machine.disk.fs
  }

  async handle(request: CsiRequest): Promise<CsiResponse> {
    const fs = this.#fs
    switch (request.type) {
      case 'NodeGetInfo':
        return { nodeId: this.#host.env['NODE_NAME'] ?? this.#host.machine.name }
      case 'NodeStageVolume':
        await this.#stage(request.stagingTargetPath, {
          volumeId: request.volumeId,
          attachment: request.publishContext['attachment'] ?? '',
        })
        return {}
      case 'NodePublishVolume':
        // A link in place of a bind mount, because a saved run keeps files but not mounts.
        fs.mkdir(dirname(request.targetPath), { recursive: true })
        if (!fs.tryLstat(request.targetPath)) fs.symlink(request.stagingTargetPath, request.targetPath)
        return {}
      case 'NodeUnpublishVolume':
        if (fs.tryLstat(request.targetPath)) fs.unlink(request.targetPath)
        return {}
      case 'NodeUnstageVolume':
        await this.#flush(request.stagingTargetPath)
        this.#discard(request.stagingTargetPath)
        return {}
      case 'NodeExpandVolume':
        return { capacityBytes: await this.#expand(request.stagingTargetPath) }
      default:
        throw new RpcError('Unimplemented', request.type)
    }
  }

  async flushAll(): Promise<void> {
    if (this.#isFlushing) return
    this.#isFlushing = true
    try {
      for (const name of this.#fs.tryReaddir(stagingRoot)) await this.#flush(`${stagingRoot}/${name}/globalmount`)
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof NetworkError)) throw error
      klog(this.#host, 'E', 'node.go:1', 'Cannot write to the storage system', { err: error.message })
      await this.#host.clock.sleep(10 * flushMs)
    }
    this.#isFlushing = false
  }

  #read(staging: string): Staged | undefined {
    const text = this.#fs.tryRead(recordOf(staging))
    return text === undefined ? undefined : (JSON.parse(text) as Staged)
  }

  #isMounted(staging: string): boolean {
    return listMounts(this.#fs).some(({ path }) => path === staging)
  }

  async #stage(staging: string, staged: Staged): Promise<void> {
    const fs = this.#fs
    const { status, body, headers } = await this.#transfer('GET', staged)
    if (status !== 200) throw new RpcError('FailedPrecondition', body)
    // Within one attachment, as after a reboot, the node's copy is the newer one.
    if (this.#read(staging)?.attachment !== staged.attachment) {
      this.#discard(staging)
      writeContent(fs, staging, body)
      fs.writeFile(recordOf(staging), JSON.stringify(staged))
    }
    if (staged.attachment === sharedAttachment) await this.#syncShared(staging, staged)
    if (this.#isMounted(staging)) return
    mount(fs, staging, {
      ...bindOf(fs.locate(staging), false),
      source: deviceOf(staged.volumeId),
      type: 'ext4',
      capacityBytes: Number(headers['x-capacity']),
    })
  }

  #discard(staging: string): void {
    if (this.#isMounted(staging)) unmount(this.#fs, staging)
    this.#fs.removeAll(dirname(staging))
    this.#flushed.delete(staging)
    this.#shared.delete(staging)
  }

  /** The storage system rejects the writes of a node from which the disk was detached by force, and they are lost. */
  async #flush(staging: string): Promise<void> {
    const staged = this.#read(staging)
    if (staged?.attachment === sharedAttachment) return this.#syncShared(staging, staged)
    const content = staged && readContent(this.#fs, staging)
    if (!staged || !content || content === this.#flushed.get(staging)) return
    await this.#transfer('PUT', staged, content)
    this.#flushed.set(staging, content)
  }

  async #syncShared(staging: string, staged: Staged): Promise<void> {
    const copy = this.#shared.get(staging) ?? new SharedCopy(this.#fs, staging)
    this.#shared.set(staging, copy)
    while (copy.isSyncing) await this.#host.clock.sleep(flushMs)
    // If it was unstaged meanwhile, its files would look deleted.
    if (this.#shared.get(staging) !== copy) return
    await copy.sync(this.#host.clock.nowMs(), async (changes) => {
      const { status, body } = await this.#transfer('PATCH', staged, changes)
      if (status !== 200) throw new RpcError('FailedPrecondition', body)
      return body
    })
  }

  async #expand(staging: string): Promise<number> {
    const staged = this.#read(staging)
    const response = staged && (await this.#transfer('HEAD', staged))
    if (!staged || response?.status !== 200) throw new RpcError('FailedPrecondition', 'the volume is not staged')
    const capacityBytes = Number(response.headers['x-capacity'])
    // Every mount of a file system has its size.
    for (const fs of [this.#fs, ...Array.from(this.#host.kernel.machine.processes, (process) => process.fs)])
      for (const one of listMounts(fs))
        if (one.source === deviceOf(staged.volumeId)) Object.assign(one, { capacityBytes })
    return capacityBytes
  }

  async #transfer(method: string, { volumeId, attachment }: Staged, body = ''): Promise<HttpResponse> {
    const lookup = await lookUp(this.#host, this.#storageHost)
    if (!lookup.found) throw new RpcError('Unavailable', `lookup ${this.#storageHost}: ${lookup.reason}`)
    const request = { method, path: `/disks/${volumeId}?attachment=${attachment}`, headers: {}, body }
    return this.#host.network.call<Http>('http', `${lookup.addresses[0]}:${storagePort}`, request, {
      timeoutMs: 10_000,
    })
  }
}
