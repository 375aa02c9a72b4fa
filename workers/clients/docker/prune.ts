// The prune commands of containers, images and the builder.
import type { Flags } from '../../lib/flags/pflag.ts'
import { StandardInput } from '../../os/tools/standard-input.ts'
import { call, listContainers, listImages } from '../../runtime-client/connection.ts'
import { decimalSize } from '../../runtime-client/units.ts'
import { type Client, type Command, print, printedId } from './client.ts'

export async function isConfirmed({ host }: Client, flags: Flags, what: string): Promise<boolean> {
  if (flags.bool('force')) return true
  host.stdio.stdout(`WARNING! This will remove all ${what}.\nAre you sure you want to continue? [y/N] `)
  return /^y/i.test((await new StandardInput(host, () => {}).readLine()) ?? '')
}

export const pruneContainers: Command = {
  flags: 'f|force:bool',
  unsupported: 'filter',
  async run(client, { flags }) {
    if (!(await isConfirmed(client, flags, 'stopped containers'))) return
    const stopped = (await listContainers(client)).filter(({ status }) => status === 'stopped' || status === 'created')
    if (stopped.length > 0 && client.name !== 'podman') print(client, 'Deleted Containers:')
    let freedBytes = 0
    for (const { id, pod } of stopped) {
      if (!pod) freedBytes += (await call(client, { type: 'Containers.Diff', id })).layer.size
      await call(client, { type: 'Containers.Delete', id })
      print(client, id)
    }
    if (client.name === 'docker')
      print(client, `${stopped.length > 0 ? '\n' : ''}Total reclaimed space: ${decimalSize(freedBytes)}`)
  },
}

export const pruneImages: Command = {
  flags: 'a|all:bool f|force:bool',
  unsupported: 'filter',
  async run(client, { flags }) {
    if (
      !(await isConfirmed(
        client,
        flags,
        flags.bool('all') ? 'images without at least one container associated to them' : 'dangling images',
      ))
    )
      return
    const used = new Set((await listContainers(client)).map(({ imageId }) => imageId))
    const unused = (await listImages(client)).filter(
      ({ id, repoTags }) => !used.has(id) && (flags.bool('all') || repoTags.length === 0),
    )
    for (const { id } of unused) await call(client, { type: 'Images.Delete', image: id })
    if (client.name === 'podman') return print(client, ...unused.map(({ id }) => printedId(client, id)))
    if (unused.length > 0) print(client, 'Deleted Images:', ...unused.map(({ id }) => `deleted: ${id}`), '')
    print(client, `Total reclaimed space: ${decimalSize(unused.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0))}`)
  },
}

export const pruneBuildCache: Command = {
  // No image depends on the cache, so all of it is unused.
  flags: 'a|all:bool f|force:bool',
  unsupported: 'filter keep-storage',
  async run(client, { flags }) {
    if (await isConfirmed(client, flags, 'build cache'))
      print(client, `Total:\t${decimalSize((await call(client, { type: 'Build.Prune' })).freedBytes)}`)
  },
}
