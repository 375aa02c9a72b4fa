// build: its flags, its context and where the image goes.

import { notSupported, parseNotSupported } from '#workers/apimachinery/not-supported.ts'
import type { Flags, ParsedLine } from '#workers/lib/flags/pflag.ts'
import { baseOf, deriveImage } from '#workers/oci/image-format.ts'
import { attempt, ErrnoError } from '#workers/os/fs/errno.ts'
import { basename } from '#workers/os/fs/path.ts'
import { readInput } from '#workers/os/read-input.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import { hasStandInLayer } from '#workers/protocols/registry.ts'
import { ClientError, call } from '#workers/runtime-client/connection.ts'
import { parsePairs } from '#workers/runtime-client/container-config.ts'
import { saveImages } from '#workers/runtime-client/image-archive.ts'
import { type Client, localName, print, printedId, tryFindImage } from '../client.ts'
import { parseNetwork } from '../container-spec.ts'
import { pull } from '../registry.ts'
import { Builder } from './builder.ts'
import type { BuildContext } from './copy-sources.ts'
import { type Dockerfile, parseDockerfile } from './dockerfile.ts'
import { parseDockerignore } from './dockerignore.ts'
import { buildahProgress, buildKitProgress, type Progress } from './progress.ts'

/** Without `path`, the image goes to the store. */
type Destination = { readonly path?: string; readonly format?: 'both' | 'oci-archive'; readonly pushes: boolean }

function parseDestination({ name }: Client, flags: Flags): Destination {
  const given = flags.string('output')
  const { type, dest, push, ...others } = parsePairs((given || 'type=image').split(','))
  const isKnown = name !== 'podman' && Object.keys(others).length === 0
  const pushes = flags.bool('push') || push === 'true' || type === 'registry'
  if (isKnown && dest && (type === 'oci' || type === 'docker'))
    return { path: dest, format: type === 'oci' ? 'oci-archive' : 'both', pushes }
  if (!given || (isKnown && !dest && /^(image|docker|registry)$/.test(type ?? ''))) return { pushes }
  throw new ClientError(
    notSupported(
      `--output ${given}`,
      `Supported: ${name === 'podman' ? 'podman save' : 'type=docker, type=oci with dest=FILE, type=registry'}.`,
    ),
  )
}

function openContext({ host: { fs }, name }: Client, path: string, dockerfile: string): BuildContext {
  if (/^(\w+:\/\/|git@)/.test(path)) throw new ClientError(notSupported('a remote build context'))
  if (path === '-') return { fs, isIgnored: () => true }
  const found = attempt(() => fs.chdir(path).locate('.'))
  if (found instanceof ErrnoError) throw new ClientError(`unable to prepare context: path "${path}" not found`)
  const candidates = [
    `${dockerfile}.dockerignore`,
    ...(name === 'podman' ? [`${path}/.containerignore`] : []),
    `${path}/.dockerignore`,
  ]
  const rules = candidates.map((one) => fs.tryRead(one)).find((text) => text !== undefined)
  return {
    fs: fs.with({ root: { ...found, name: '', parent: undefined }, cwd: '/' }),
    isIgnored: parseDockerignore(rules ?? ''),
  }
}

function findDockerfile({ host: { fs }, name }: Client, directory: string, given: string): string {
  if (directory === '-') return '-'
  if (given) return name === 'podman' && !fs.access(given) && given !== '-' ? `${directory}/${given}` : given
  const names = name === 'docker' ? ['Dockerfile', 'dockerfile'] : ['Containerfile', 'Dockerfile']
  return `${directory}/${names.find((one) => fs.access(`${directory}/${one}`)) ?? 'Dockerfile'}`
}

async function readDockerfile({ host, name }: Client, path: string, target: string): Promise<Dockerfile> {
  const text = path === '-' ? await readInput(host) : attempt(() => host.fs.readFile(path))
  if (text instanceof ErrnoError)
    throw new ClientError(
      name === 'podman' && text.code === 'ENOENT'
        ? `no Containerfile or Dockerfile specified or found in context directory: ${path}`
        : `failed to read dockerfile: open ${basename(path)}: ${text.message.toLowerCase()}`,
    )
  if (text.includes('\0')) throw new ClientError(notSupported('an archive as the build context'))
  const dockerfile = parseDockerfile(text)
  const last = dockerfile.stages.findIndex((stage) => stage.name === target.toLowerCase())
  if (target && last < 0) throw new ClientError(`target stage "${target}" could not be found`)
  return target ? { ...dockerfile, stages: dockerfile.stages.slice(0, last + 1) } : dockerfile
}

function withLabels(client: Client, image: StoredImage, flags: Flags): StoredImage {
  const given = flags.all('label')
  if (given.length === 0) return image
  const Labels = { ...image.config.Labels, ...parsePairs(given.map((one) => (one.includes('=') ? one : `${one}=`))) }
  const created = image.history?.at(-1)?.created ?? client.host.clock.microTimestamp()
  return deriveImage(image, { ...image.config, Labels }, { created, created_by: `LABEL ${given.join(' ')}` })
}

/** Returns the tags to push. */
export async function build(
  client: Client,
  { args: [directory = '.'], flags }: ParsedLine,
): Promise<readonly string[]> {
  const { host, name } = client
  const isPodman = name === 'podman'
  // With --quiet, the end of the output is shown only if the build fails.
  let withheld = ''
  const writer = (stream: 'stdout' | 'stderr') => (text: string) => {
    if (flags.bool('quiet')) withheld = (withheld + text).slice(-4000)
    else host.stdio[stream](text)
  }
  const output = { stdout: writer('stdout'), stderr: writer('stderr') }
  let progress: Progress | undefined
  await call(client, { type: 'Server.Info' })
  try {
    const tags = flags.all('tag').map((tag) => localName(client, tag))
    const destination = parseDestination(client, flags)
    if (!['', 'auto', 'plain'].includes(flags.string('progress')))
      throw new ClientError(notSupported(`--progress ${flags.string('progress')}`))
    const format = flags.string('format') || 'docker'
    if (format !== 'docker' && format !== 'oci') throw new ClientError(`unrecognized image type "${format}"`)
    const path = findDockerfile(client, directory, flags.string('file'))
    const context = openContext(client, directory, path)
    const dockerfile = await readDockerfile(client, path, flags.string('target'))
    const { stages } = dockerfile
    progress = isPodman
      ? buildahProgress(output, stages, flags.all('tag')[0] ?? '')
      : buildKitProgress(host, output, stages, path === '-' ? 'Dockerfile' : basename(path))
    const builder = new Builder(client, dockerfile, {
      context,
      progress,
      buildArgs: new Map(Object.entries(parsePairs(flags.all('build-arg'), host.env))),
      usesCache: !flags.bool('no-cache') && (!isPodman || flags.bool('layers')),
      network: parseNetwork(flags),
      resolveImage: async (wanted) =>
        (flags.bool('pull') ? undefined : await tryFindImage(client, wanted)) ??
        pull(client, wanted, isPodman ? output.stderr : () => {}, flags, !isPodman),
    })
    const built = withLabels(client, (await builder.build(stages.at(-1) as (typeof stages)[number])).image, flags)
    const image = {
      ...built,
      base: baseOf(built),
      repoTags: tags,
      repoDigests: [],
      isDockerFormat: format === 'docker',
    }
    if (destination.path) saveImages(host, destination.path, [image], destination.format)
    else await call(client, { type: 'Images.Put', image })
    progress.finish(image, tags)
    if (stages.some(({ steps }) => steps.some((step) => step.name === 'HEALTHCHECK')))
      output.stderr(
        'WARNING: HEALTHCHECK is stored in the image, but has no effect in this simulation. Kubernetes ignores it too.\n',
      )
    if (hasStandInLayer(image.config.Labels))
      host.stdio.stderr(
        `WARNING: The image has stand-in layers, which '${name} history' lists. A program that they would have produced runs as a stand-in.\n`,
      )
    if (isPodman || flags.bool('quiet')) print(client, printedId(client, image.id))
    return destination.pushes ? tags : []
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
    const reason = error.message.replace(/^Error response from daemon: /, '')
    const message = parseNotSupported(reason)
      ? reason
      : (progress?.fail(reason) ?? (isPodman ? reason : `failed to solve: ${reason}`))
    const status = isPodman ? Number(/exit status (\d+)$/.exec(message)?.[1] ?? 125) : 1
    host.stdio.stderr(withheld.slice(Math.max(0, withheld.lastIndexOf(isPodman ? 'STEP ' : '\n\n#'))).trimStart())
    host.stdio.error(`${isPodman ? 'Error' : 'ERROR'}: ${message}\n`)
    return host.exit(error.exitCode === 1 ? status : error.exitCode)
  }
}
