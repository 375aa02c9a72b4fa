// pull, images, rmi, tag, save and load.
import { matchesWildcard } from '../../os/admin/format.ts'
import type { StoredImage } from '../../protocols/containerd.ts'
import { ClientError, call, DaemonError, forEach, listContainers, listImages } from '../../runtime-client/connection.ts'
import { loadImages, saveImages } from '../../runtime-client/image-archive.ts'
import { decimalSize } from '../../runtime-client/units.ts'
import {
  type Client,
  type Commands,
  familiarName,
  filterBy,
  findImage,
  fullName,
  print,
  printRows,
  report,
  shortId,
} from './client.ts'

export async function pull(client: Client, name: string, write: (text: string) => void): Promise<StoredImage> {
  const full = fullName(name)
  const { image, isNew } = await call(client, { type: 'Images.Pull', image: full })
  const digest = image.repoDigests[0]?.split('@')[1]
  const [, repository = '', tag] = /^[^/]+\/([^:@]+)[:@](.*)/.exec(full) ?? []
  write(
    client.name === 'nerdctl'
      ? `${full}: resolved\nmanifest-${digest}: done\nconfig-${image.id}: done\n`
      : `${tag}: Pulling from ${repository}\nDigest: ${digest}\nStatus: ${isNew ? 'Downloaded newer image' : 'Image is up to date'} for ${familiarName(full)}\n`,
  )
  return image
}

async function removeImage(client: Client, name: string, isForced: boolean): Promise<void> {
  const image = await findImage(client, name)
  const tag = image.repoTags.find((one) => one === fullName(name))
  const isLast = tag === undefined || image.repoTags.length === 1
  const user = (await listContainers(client)).find(
    ({ imageId, pids }) => imageId === image.id && (!isForced || pids.length > 0),
  )
  if (isLast && user) {
    const [how, state] = user.pids.length > 0 ? ['cannot be forced', 'running'] : ['must be forced', 'stopped']
    throw new DaemonError(
      `conflict: unable to delete ${name} (${how}) - image is being used by ${state} container ${shortId(user.id)}`,
    )
  }
  if (tag === undefined && image.repoTags.length > 1 && !isForced)
    throw new DaemonError(
      `conflict: unable to delete ${name} (must be forced) - image is referenced in multiple repositories`,
    )
  await call(client, { type: 'Images.Delete', image: tag ?? image.id })
  print(
    client,
    ...(tag ? [tag] : image.repoTags).map((one) => `Untagged: ${familiarName(one)}`),
    ...(isLast ? [`Deleted: ${image.id}`] : []),
  )
}

export const imageCommands: Commands = {
  pull: {
    usage: 'NAME[:TAG|@DIGEST]',
    arity: [1, 1],
    flags: 'q|quiet:bool',
    unsupported: 'a|all-tags:bool platform=linux/amd64',
    async run(client, { args: [name = ''], flags }) {
      const write = flags.bool('quiet') ? () => {} : client.host.stdio.stdout
      if (client.name === 'docker' && !/[:@][^/]*$/.test(name)) write('Using default tag: latest\n')
      await pull(client, name, write)
      if (client.name === 'docker') print(client, fullName(name))
    },
  },
  images: {
    usage: '[REPOSITORY[:TAG]]',
    arity: [0, 1],
    // There are no intermediate images for --all to add.
    flags: 'a|all:bool digests:bool f|filter:array format no-trunc:bool q|quiet:bool',
    async run(client, { args: [wanted], flags }) {
      const rows = (await listImages(client)).flatMap((image) =>
        (image.repoTags.length > 0 ? image.repoTags : ['<none>:<none>']).map((name) => {
          const [, Repository = name, Tag = '<none>'] = /^(.*):([^:/]+)$/.exec(familiarName(name)) ?? []
          const ID = flags.bool('no-trunc') ? image.id : shortId(image.id)
          const Digest = image.repoDigests[0]?.split('@')[1] ?? '<none>'
          // The registry does not record when an image was built.
          return { Repository, Tag, Digest, ID, CreatedSince: 'N/A', Size: decimalSize(image.sizeBytes) }
        }),
      )
      const reference = ({ Repository, Tag }: (typeof rows)[number], pattern: string) =>
        [Repository, `${Repository}:${Tag}`].some((name) => matchesWildcard(familiarName(pattern), name))
      const shown = filterBy(flags, rows, {
        reference,
        dangling: ({ Tag }, value) => (Tag === '<none>') === (value === 'true'),
      })
      const headers = {
        Repository: 'REPOSITORY',
        Tag: 'TAG',
        Digest: 'DIGEST',
        ID: 'IMAGE ID',
        CreatedSince: 'CREATED',
        Size: 'SIZE',
      }
      const columns = `Repository Tag ${flags.bool('digests') ? 'Digest ' : ''}ID CreatedSince Size`
      printRows(
        client,
        flags,
        headers,
        columns,
        shown.filter((row) => wanted === undefined || reference(row, wanted)),
      )
    },
  },
  rmi: {
    usage: 'IMAGE [IMAGE...]',
    arity: [1],
    flags: 'f|force:bool',
    run: (client, { args, flags }) =>
      forEach(
        args,
        (name) => removeImage(client, name, flags.bool('force')),
        (error) => report(client, error),
      ),
  },
  tag: {
    usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
    arity: [2, 2],
    async run(client, { args: [source = '', target = ''] }) {
      if (target.includes('@')) throw new ClientError('refusing to create a tag with a digest reference')
      await call(client, {
        type: 'Images.Put',
        image: { ...(await findImage(client, source)), repoTags: [fullName(target)] },
      })
    },
  },
  save: {
    usage: 'IMAGE [IMAGE...]',
    arity: [1],
    flags: 'o|output',
    async run(client, { args, flags }) {
      const images: StoredImage[] = []
      for (const name of args) {
        const image = await findImage(client, name)
        images.push({ ...image, repoTags: image.repoTags.filter((tag) => tag === fullName(name)) })
      }
      saveImages(client.host, flags.string('output') || '-', images)
    },
  },
  load: {
    // There is no progress bar for --quiet to hide.
    flags: 'i|input q|quiet:bool',
    async run(client, { flags }) {
      for (const image of await loadImages(client.host, flags.string('input') || '-')) {
        await call(client, { type: 'Images.Put', image })
        const lines = image.repoTags.map((tag) => `Loaded image: ${familiarName(tag)}`)
        print(client, ...(lines.length > 0 ? lines : [`Loaded image ID: ${image.id}`]))
      }
    },
  },
}
