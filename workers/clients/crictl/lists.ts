// crictl ps, pods and images: the tables of what is there, or its ids.

import { alignRows } from '../../apimachinery/tab-writer.ts'
import type { Flags, ParsedLine } from '../../lib/flags/pflag.ts'
import { goRegExp, goRegExpError } from '../../lib/go-regexp.ts'
import type { Container, Image, PodSandbox } from '../../protocols/cri.ts'
import { CrictlError, containersOf, imagesOf, type Runtime, sandboxesOf } from './runtime.ts'

const minMs = 60_000

type Listing = {
  readonly header: readonly string[]
  readonly rows: readonly { id: string; cells: readonly string[] }[]
}

export async function listContainers(runtime: Runtime, { flags, args }: ParsedLine): Promise<number> {
  const sandboxes = new Map((await sandboxesOf(runtime)).map((sandbox) => [sandbox.id, sandbox]))
  const images = await imagesOf(runtime)
  const isWhole = flags.bool('all') || flags.has('state') || flags.bool('latest') || flags.int('last') > 0
  checkState(flags, ['created', 'running', 'exited', 'unknown'])
  const containers = [...(await containersOf(runtime))]
    .filter(({ state }) => isWhole || state === 'CONTAINER_RUNNING')
    .filter(
      (one) =>
        fits(flags, one, one.config.labels['io.kubernetes.pod.namespace'] ?? '') && one.id.startsWith(args[0] ?? ''),
    )
    .filter(({ sandboxId }) => sandboxId.startsWith(flags.string('pod')))
    .sort((a, b) => b.createdAtMs - a.createdAtMs)
  const row = ({ id, imageRef, createdAtMs, state, config, sandboxId }: Container) => {
    const { metadata } = sandboxes.get(sandboxId)?.config ?? { metadata: { name: '', namespace: '' } }
    const image = images.find(({ repoDigests }) => repoDigests.includes(imageRef))?.id ?? imageRef
    const what = [
      short(flags, id),
      short(flags, image),
      `${ago(runtime.host.clock.unixMs() - createdAtMs)} ago`,
      stateOf(state),
    ]
    const { name, attempt } = config.metadata
    return { id, cells: [...what, name, `${attempt}`, short(flags, sandboxId), metadata.name, metadata.namespace] }
  }
  const header = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE']
  return print(runtime, flags, { header, rows: containers.map(row) })
}

export async function listPods(runtime: Runtime, { flags }: ParsedLine): Promise<number> {
  checkState(flags, ['ready', 'notready'])
  const sandboxes = [...(await sandboxesOf(runtime))]
    .filter((one) => fits(flags, one, one.config.metadata.namespace))
    .sort((a, b) => b.createdAtMs - a.createdAtMs)
  const row = ({ id, createdAtMs, state, config: { metadata } }: PodSandbox) => {
    const when = `${ago(runtime.host.clock.unixMs() - createdAtMs)} ago`
    const { name, namespace, attempt } = metadata
    return { id, cells: [short(flags, id), when, stateOf(state), name, namespace, `${attempt}`, '(default)'] }
  }
  const header = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME']
  return print(runtime, flags, { header, rows: sandboxes.map(row) })
}

export async function listImages(runtime: Runtime, { flags, args: [wanted = ''] }: ParsedLine): Promise<number> {
  const row = ({ id, repoTags, sizeBytes }: Image) => {
    const [, repository = '<none>', tag = '<none>'] = /^(.*):([^:/]+)$/.exec(repoTags[0] ?? '') ?? []
    return { id, cells: [repository, tag, short(flags, id), `${Number((sizeBytes / 1e6).toPrecision(3))}MB`] }
  }
  const rows = (await imagesOf(runtime))
    .filter(({ repoTags }) => wanted === '' || repoTags.some((tag) => isOf(tag, wanted)))
    .map(row)
    .sort((a, b) => (a.cells.join() < b.cells.join() ? -1 : 1))
  return print(runtime, flags, { header: ['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], rows })
}

/** `nginx` and `nginx:1.29` mean what Docker Hub has under these names. */
function isOf(tag: string, wanted: string): boolean {
  return ['', 'docker.io/', 'docker.io/library/'].some((place) => `${tag}:`.startsWith(`${place}${wanted}:`))
}

function checkState(flags: Flags, states: readonly string[]): void {
  if (flags.has('state') && !states.includes(flags.string('state').toLowerCase()))
    throw new CrictlError(`--state should be one of ${states.join(', ')}`)
}

function fits(flags: Flags, { id, state, config }: Container | PodSandbox, namespace: string): boolean {
  const labels = Object.entries(config.labels).map((pair) => pair.join('='))
  return (
    id.startsWith(flags.string('id')) &&
    (!flags.has('state') || stateOf(state).toLowerCase() === flags.string('state').toLowerCase()) &&
    matches(flags.string('name'), config.metadata.name) &&
    matches(flags.string('namespace'), namespace) &&
    flags.all('label').every((label) => labels.includes(label))
  )
}

function matches(pattern: string, text: string): boolean {
  const expression = goRegExp(pattern)
  if (!expression) throw new CrictlError(goRegExpError(pattern))
  return expression.test(text)
}

function print({ host: { stdio } }: Runtime, flags: Flags, { header, rows: all }: Listing): number {
  const rows = all.slice(0, flags.bool('latest') ? 1 : flags.int('last') || undefined)
  if (flags.bool('quiet')) for (const { id } of rows) stdio.stdout(`${id}\n`)
  else stdio.stdout(alignRows([header, ...rows.map(({ cells }) => cells)], { minWidth: 20, padding: 3 }))
  return 0
}

function short(flags: Flags, id: string): string {
  return flags.bool('no-trunc') ? id : id.replace(/^sha256:/, '').slice(0, 13)
}

function stateOf(state: string): string {
  const word = state.slice(state.indexOf('_') + 1).toLowerCase()
  return word.charAt(0).toUpperCase() + word.slice(1)
}

/** Like docker/go-units HumanDuration. */
function ago(ms: number): string {
  if (ms < 1000) return 'Less than a second'
  if (ms < 2000) return '1 second'
  if (ms < minMs) return `${Math.floor(ms / 1000)} seconds`
  if (ms < 2 * minMs) return 'About a minute'
  const hours = Math.round(ms / 60 / minMs)
  if (ms < 46 * minMs) return `${Math.floor(ms / minMs)} minutes`
  if (hours === 1) return 'About an hour'
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`
}
