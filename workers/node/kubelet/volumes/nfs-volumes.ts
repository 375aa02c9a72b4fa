// NFS volumes. Like pkg/volume/nfs. Unlike Kubernetes: a node has one copy of each export that its pods use, and the kubelet
// keeps it equal to the server's. Changes stay on the node until the server has taken them.
import type { Volume } from '#workers/apis/core/types.ts'
import { lookUp } from '#workers/os/net/name-lookup.ts'
import { applyChanges, changesBetween, readTree } from '#workers/os/net/nfs-tree.ts'
import { type Nfs, type NfsTree, nfsPort } from '#workers/protocols/nfs.ts'
import type { ClientStream, Host } from '#workers/simulation/host.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import { MountError } from './mount-error.ts'

type Source = NonNullable<Volume['nfs']>

const scanMs = 500
const retryMs = 5000
const timeoutMs = 10_000

export class NfsVolumes {
  readonly #host: Host
  readonly #copies = new Map<string, Copy>()

  constructor(host: Host) {
    this.#host = host
  }

  /** The volume as a directory of the machine. Rejects with a {@link MountError}. */
  async setUp(podUid: string, volume: Volume, source: Source): Promise<Volume> {
    const remote = `${source.server}:${source.path}`
    const directory = `/var/lib/kubelet/plugins/kubernetes.io/nfs/${encodeURIComponent(remote)}`
    const failed = (output: string) =>
      new MountError(
        `mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs ${remote} ${directory}\nOutput: ${output}`,
      )
    if (!this.#host.fs.access('/usr/sbin/mount.nfs'))
      throw failed(
        `mount: ${directory}: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.`,
      )
    const copy =
      this.#copies.get(directory) ?? new Copy(this.#host, source, directory, () => this.#copies.delete(directory))
    this.#copies.set(directory, copy)
    copy.users.add(podUid)
    const problem = await copy.sync()
    if (problem) throw failed(`mount.nfs: ${problem}`)
    const readOnly = copy.isReadOnly || source.readOnly === true
    return { ...volume, nfs: { ...source, readOnly }, hostPath: { path: directory } }
  }

  tearDown(podUid: string): void {
    for (const { users } of this.#copies.values()) users.delete(podUid)
  }
}

class Copy {
  readonly users = new Set<string>()
  isReadOnly = false
  readonly #host: Host
  readonly #source: Source
  readonly #directory: string
  /** The server's tree at the last sync. It is also on disk, for the next kubelet. */
  #base: NfsTree
  #watch: ClientStream<Nfs> | undefined
  #isOutdated = true
  #isSyncing = false

  constructor(host: Host, source: Source, directory: string, onRemoved: () => void) {
    this.#host = host
    this.#source = source
    this.#directory = directory
    this.#base = (host.disk.read(`${directory}.base`) as NfsTree | undefined) ?? []
    host.spawn(() => this.#follow(onRemoved))
  }

  async #follow(onRemoved: () => void): Promise<void> {
    const { clock, fs } = this.#host
    for (let problem: string | undefined; ; ) {
      await clock.sleep(problem ? retryMs : scanMs)
      this.#host.cause = 0
      const isChanged = changesBetween(this.#base, readTree(fs, this.#directory)).length > 0
      if (this.users.size === 0 && !isChanged && !this.#isSyncing) break
      // The kubelet's own retries bring about the first sync.
      if (this.#base.length > 0 && (isChanged || this.#isOutdated)) problem = await this.sync()
    }
    this.#watch?.close()
    for (const path of [this.#directory, `${this.#directory}.base`]) this.#host.disk.remove(path)
    onRemoved()
  }

  /** Resolves with what went wrong, in the words of mount.nfs. */
  async sync(): Promise<string | undefined> {
    while (this.#isSyncing) await this.#host.clock.sleep(scanMs)
    this.#isSyncing = true
    const problem = await this.#exchange().catch((error: unknown) => {
      if (!(error instanceof NetworkError)) throw error
      return error.code === 'refused' || error.code === 'reset' ? 'Connection refused' : 'Connection timed out'
    })
    this.#isSyncing = false
    this.#isOutdated ||= problem !== undefined
    return problem
  }

  async #exchange(): Promise<string | undefined> {
    const { fs, disk, network } = this.#host
    const { server, path } = this.#source
    const found = await lookUp(this.#host, server)
    if (!found.found) return `Failed to resolve server ${server}: Name or service not known`
    const address = `${found.addresses[0]}:${nfsPort}`
    const outdate = () => {
      this.#isOutdated = true
    }
    this.#watch ??= network.open<Nfs>(
      'nfs',
      address,
      { type: 'watch', path },
      {
        onEvent: outdate,
        onEnd: () => {
          this.#watch = undefined
          outdate()
        },
      },
    )
    this.#isOutdated = false
    const sent = readTree(fs, this.#directory)
    const changes = sent.length === 0 ? [] : changesBetween(this.#base, sent)
    const response = await network.call<Nfs>('nfs', address, { type: 'sync', path, changes }, { timeoutMs })
    if (response.type !== 'sync') {
      this.#watch?.close()
      this.#watch = undefined
      return response.type === 'error' && response.code === 'ENOENT'
        ? `mounting ${server}:${path} failed, reason given by server: No such file or directory`
        : `access denied by server while mounting ${server}:${path}`
    }
    // What pods wrote during the call goes on top of the server's tree.
    const current = readTree(fs, this.#directory)
    applyChanges(fs, this.#directory, [...changesBetween(current, response.tree), ...changesBetween(sent, current)])
    this.#base = response.tree
    this.isReadOnly = response.isReadOnly
    disk.write(`${this.#directory}.base`, response.tree)
    return undefined
  }
}
