// Lists what a recording gives away: the files in its inputs and checkpoints, and those that a replay of its commands writes.
import { homeOf, nameOfPath } from '#common/recording/home-files.ts'
import { inputContents, sharedName } from '#common/recording/input-contents.ts'
import { withoutUnreadDrafts } from '#common/recording/unread-drafts.ts'
import { isVagrantExample } from '../../cluster/install-vagrant.ts'
import type { FileAddress, SharedContents } from '../../contract/files.ts'
import type { Recording } from '../../contract/recording.ts'
import { unpackLayer } from '../../oci/layer.ts'
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import type { StoredImage } from '../../protocols/containerd.ts'
import type { GiveWay } from '../../simulation/agenda.ts'
import type { Run } from '../saved/run.ts'
import { decodeState } from '../saved/state-codec.ts'
import { userFileSystem } from './user-file-system.ts'

const imageRecord = /^\/var\/lib\/containerd\/(namespaces\/[^/]+\/)?images\//

export async function sharedContents(recording: Recording, run: Run, giveWay: GiveWay): Promise<SharedContents> {
  const inodeOf = ({ name, machine }: FileAddress) =>
    userFileSystem(run.cluster.simulation, machine)
      ?.with({ credentials: { uid: 0, gid: 0, groups: [] } })
      .tryLocate(name, { noFollow: true })?.inode
  const ofInputs = await inputContents(recording.inputs, (file) => !inodeOf(file))
  const files = new Map(ofInputs.files.map((file) => [file.name, file]))
  const images = new Map<string, Set<string>>()
  const { omitted } = withoutUnreadDrafts(run.recording())
  const add = (file: FileAddress): void => {
    const [name, type] = [sharedName(file), /^\/(proc|sys|dev)\//.test(file.name) ? 'device' : inodeOf(file)?.type]
    if ((type === undefined || type === 'file') && !omitted.includes(name)) files.set(name, { name, isDeleted: !type })
  }
  for (const file of run.laptop.effects.changes.files.values()) add(file)
  const sinceMs = Math.floor(recording.inputs[0]?.atMs ?? 0)
  for (const checkpoint of new Set([recording.base, recording.checkpoint])) {
    const { machines = [] } = checkpoint ? await decodeState(checkpoint.state, recording.topology, giveWay) : {}
    for (const { name, files: entries } of machines)
      for (const entry of entries) {
        const machine = name === 'laptop' ? undefined : name
        if (entry.type !== 'file') continue
        const file = { name: nameOfPath(entry.path, machine), machine }
        const isUsers = [homeOf(machine), '/home', '/tmp'].some((directory) => entry.path.startsWith(`${directory}/`))
        if (isUsers && entry.modifiedAtMs >= sinceMs && !isVagrantExample(file.name, entry.data)) add(file)
        if (imageRecord.test(entry.path)) addImage(images, entry)
      }
  }
  // A deleted directory is listed by its files.
  const directories = new Set(
    [...files.keys()].flatMap((name) => [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index))),
  )
  return {
    files: [...files.values()].filter(({ name }) => !directories.has(name)),
    images: [...images].map(([name, paths]) => ({ name, files: [...paths] })),
    credentials: ofInputs.credentials,
  }
}

function addImage(images: Map<string, Set<string>>, { data }: Exclude<DiskEntry, { type: 'deleted' }>): void {
  const image = (typeof data === 'string' ? undefined : data?.[0]) as StoredImage | undefined
  const paths = (image?.layers ?? [])
    .flatMap(({ archive }) => (archive && unpackLayer(archive)) || [])
    .flatMap(({ type, path }) => (type === 'file' ? path : []))
  if (!image || paths.length === 0) return
  const name = image.repoTags[0]?.replace(/^docker\.io\/(library\/)?/, '') ?? '<none>'
  images.set(name, new Set([...(images.get(name) ?? []), ...paths]))
}
