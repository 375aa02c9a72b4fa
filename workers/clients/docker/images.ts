// images, rmi, tag, save and load.

import { byBytes } from '../../apimachinery/json-value.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'
import { baseOf } from '../../oci/image-format.ts'
import { matchesWildcard } from '../../os/admin/format.ts'
import type { StoredImage } from '../../protocols/containerd.ts'
import { ClientError, call, DaemonError, listContainers, listImages } from '../../runtime-client/connection.ts'
import { loadImages, saveImages } from '../../runtime-client/image-archive.ts'
import {
  ageOf,
  type Client,
  type Commands,
  filterBy,
  findImage,
  forEachTarget,
  localName,
  matchingTag,
  print,
  printedId,
  printedName,
  printRows,
  shortId,
  sizeText,
  targetsOf,
} from './client.ts'
import { copyReport } from './registry.ts'

async function removeImage(client: Client, name: string, isForced: boolean, takesAllTags: boolean): Promise<void> {
  const image = await findImage(client, name)
  const tag = matchingTag(client, image, name)
  const isLast = tag === undefined || image.repoTags.length === 1
  const user = (await listContainers(client)).find(
    ({ imageId, pids }) => imageId === image.id && (!isForced || pids.length > 0),
  )
  if (isLast && user) {
    if (client.name === 'podman') throw new DaemonError(`image used by ${user.id}: image is in use by a container`)
    const [how, state] = user.pids.length > 0 ? ['cannot be forced', 'running'] : ['must be forced', 'stopped']
    throw new DaemonError(
      `conflict: unable to delete ${name} (${how}) - image is being used by ${state} container ${shortId(user.id)}`,
    )
  }
  if (tag === undefined && image.repoTags.length > 1 && !isForced && !takesAllTags)
    throw new DaemonError(
      `conflict: unable to delete ${name} (must be forced) - image is referenced in multiple repositories`,
    )
  await call(client, { type: 'Images.Delete', image: tag ?? image.id })
  print(
    client,
    ...(tag ? [tag] : image.repoTags).map((one) => `Untagged: ${printedName(client, one)}`),
    ...(isLast ? [`Deleted: ${printedId(client, image.id)}`] : []),
  )
}

export const imageCommands: Commands = {
  images: {
    usage: '[REPOSITORY[:TAG]]',
    argCount: [0, 1],
    // There are no intermediate images for --all to add.
    flags: 'a|all:bool digests:bool f|filter:array format no-trunc:bool q|quiet:bool',
    async run(client, { args: [wanted], flags }) {
      const createdOf = ({ history }: StoredImage) => history?.at(-1)?.created ?? ''
      const newestFirst = (await listImages(client)).toSorted((a, b) => byBytes(createdOf(b), createdOf(a)))
      const rows = newestFirst.flatMap((image) =>
        (image.repoTags.length > 0 ? image.repoTags : ['<none>:<none>']).map((name) => {
          const [, Repository = name, Tag = '<none>'] = /^(.*):([^:/]+)$/.exec(printedName(client, name)) ?? []
          const ID = flags.bool('no-trunc') ? image.id : shortId(image.id)
          const Digest =
            image.repoDigests.find((one) => printedName(client, one).startsWith(`${Repository}@`))?.split('@')[1] ??
            '<none>'
          return {
            Repository,
            Tag,
            Digest,
            ID,
            CreatedSince: ageOf(client, createdOf(image)),
            Size: sizeText(client, image.sizeBytes),
          }
        }),
      )
      const reference = ({ Repository, Tag }: (typeof rows)[number], pattern: string) =>
        [Repository, `${Repository}:${Tag}`].some(
          (name) =>
            matchesWildcard(printedName(client, pattern), name) ||
            (client.name === 'podman' && matchesWildcard(`*/${pattern}`, name)),
        )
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
    argCount: [1],
    flags: 'f|force:bool',
    ownFlags: { podman: 'a|all:bool' },
    run: async (client, line) =>
      forEachTarget(client, await targetsOf(line, () => listImages(client)), (name) =>
        removeImage(client, name, line.flags.bool('force'), line.flags.bool('all')),
      ),
  },
  tag: {
    usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
    argCount: [2, 2],
    async run(client, { args: [source = '', target = ''] }) {
      await call(client, {
        type: 'Images.Put',
        image: { ...(await findImage(client, source)), repoTags: [localName(client, target)] },
      })
    },
  },
  save: {
    usage: 'IMAGE [IMAGE...]',
    argCount: [1],
    flags: 'o|output',
    ownFlags: { podman: 'format=docker-archive m|multi-image-archive:bool q|quiet:bool' },
    async run(client, { args, flags }) {
      const format = flags.string('format') || 'both'
      if (format !== 'docker-archive' && format !== 'oci-archive' && (format !== 'both' || flags.has('format')))
        throw new ClientError(notSupported(`--format ${format}`, 'Supported: docker-archive, oci-archive.'))
      if (client.name === 'podman' && args.length > 1 && !flags.bool('multi-image-archive'))
        throw new ClientError(
          notSupported('saving one image under several names', 'For several images, use --multi-image-archive.'),
        )
      const images: StoredImage[] = []
      for (const name of args) {
        const image = await findImage(client, name)
        images.push({ ...image, base: baseOf(image), repoTags: [matchingTag(client, image, name) ?? []].flat() })
      }
      saveImages(client.host, flags.string('output') || '-', images, format)
      if (client.name === 'podman' && flags.has('output') && !flags.bool('quiet'))
        client.host.stdio.stderr(images.map((one) => copyReport(one)).join(''))
    },
  },
  load: {
    // There is no progress bar for --quiet to hide.
    flags: 'i|input q|quiet:bool',
    async run(client, { flags }) {
      for (const image of await loadImages(client.host, flags.string('input') || '-')) {
        await call(client, { type: 'Images.Put', image })
        const lines = image.repoTags.map((tag) => `Loaded image: ${printedName(client, tag)}`)
        print(client, ...(lines.length > 0 ? lines : [`Loaded image ID: ${image.id}`]))
      }
    },
  },
}
