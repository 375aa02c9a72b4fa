// kubeadm token: tokens with which machines may join, as Secrets that the API server knows callers by. Like
// cmd/kubeadm/app/cmd/token.go.

import { decodeBase64, encodeBase64 } from '../../apimachinery/base64.ts'
import { releaseOf } from '../../apimachinery/release.ts'
import { alignRows } from '../../apimachinery/tab-writer.ts'
import type { Secret } from '../../apis/core/types.ts'
import { secrets } from '../../apis/resources.ts'
import { loadKubeconfig } from '../../client-go/kubeconfig.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { readFile } from '../../component-base/files.ts'
import { withErrorPrefix } from '../../component-base/run.ts'
import { sha256 } from '../../lib/hash.ts'
import { fromPem, partsOf, readAll } from '../../lib/x509/der.ts'
import type { Host } from '../../simulation/host.ts'
import type { Commands, Invocation } from './command.ts'
import { fail, KubeadmError } from './kubeadm-error.ts'

const namespace = 'kube-system'
const type = 'bootstrap.kubernetes.io/token'
const groups = 'system:bootstrappers:kubeadm:default-node-token'
const pattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const common = 'dry-run:bool kubeconfig=/etc/kubernetes/admin.conf'

export const tokenCommands: Commands = {
  'token create': {
    flags: `${common} description groups:list=${groups} print-join-command:bool ttl:duration=24h usages:list=signing,authentication`,
    unsupported: 'certificate-key config',
    maxArgs: 1,
    run: create,
  },
  'token delete': { flags: common, maxArgs: Number.POSITIVE_INFINITY, run: remove },
  'token generate': { run: ({ host }) => host.stdio.stdout(`${drawToken(host)}\n`) },
  'token list': {
    flags: common,
    unsupported: 'o|output=text',
    run: async (call) => list(call.host, (await connect(call)).client),
  },
}

async function connect({ host, flags }: Invocation): Promise<{ readonly client: RestClient; readonly server: string }> {
  const path = flags.string('kubeconfig')
  withErrorPrefix('failed to load admin kubeconfig', () => readFile(host, path))
  const config = await loadKubeconfig(host, path)
  const userAgent = `kubeadm/${releaseOf(host.disk, 'kubeadm')} (linux/amd64) kubernetes`
  return { client: new RestClient(host, { ...config, userAgent, qps: 0, timeoutMs: 10_000 }), server: config.server }
}

function dryRunLine(action: string): string {
  return `[dryrun] Would perform action ${action} on resource "secrets" in API group "core/v1"\n`
}

async function remove(call: Invocation): Promise<void> {
  const { host, flags, args } = call
  if (args.length === 0) fail('missing argument; \'token delete\' is missing token of form "^([a-z0-9]{6})$"')
  const { client } = await connect(call)
  for (const given of args) {
    const id =
      /^([a-z0-9]{6})(\.[a-z0-9]{16})?$/.exec(given)?.[1] ??
      fail(`given token "${given}" didn't match pattern "^([a-z0-9]{6})$" or "^([a-z0-9]{6})\\\\.([a-z0-9]{16})$"`)
    if (!flags.bool('dry-run')) await client.delete(secrets, namespace, `bootstrap-token-${id}`)
    host.stdio.stdout(flags.bool('dry-run') ? dryRunLine('DELETE') : `bootstrap token "${id}" deleted\n`)
  }
}

function drawToken({ random, choices }: Host): string {
  const letters = 'abcdefghijklmnopqrstuvwxyz0123456789'
  const draw = (length: number) => Array.from({ length }, () => letters[random.below(letters.length)]).join('')
  return choices.choose('token', 'bootstrap', `${draw(6)}.${draw(16)}`)
}

async function create(call: Invocation): Promise<void> {
  const { host, flags, args } = call
  const { client, server } = await connect(call)
  const token = args[0] ?? drawToken(host)
  const [, id, secret] = pattern.exec(token) ?? []
  if (id === undefined || secret === undefined)
    throw new KubeadmError(
      `the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    )
  for (const usage of flags.all('usages'))
    if (usage !== 'signing' && usage !== 'authentication')
      fail(`invalid bootstrap token usage string: ${usage}, valid usage options: signing,authentication`)
  for (const group of flags.all('groups'))
    if (!group.startsWith('system:bootstrappers:'))
      fail(`bootstrap group "${group}" is invalid (must start with system:bootstrappers:)`)
  const ttlMs = flags.duration('ttl')
  const expiration = `${new Date(host.clock.unixMs() + ttlMs).toISOString().slice(0, 19)}Z`
  const fields = {
    'auth-extra-groups': flags.all('groups').join(),
    ...(flags.has('description') && { description: flags.string('description') }),
    ...(ttlMs === 0 ? {} : { expiration }),
    'token-id': id,
    'token-secret': secret,
    ...Object.fromEntries(flags.all('usages').map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }
  const data = Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, encodeBase64(value)]))
  const metadata = { name: `bootstrap-token-${id}`, namespace }
  if (flags.bool('dry-run')) host.stdio.stdout(dryRunLine('CREATE'))
  else await client.create<Secret>(secrets, namespace, { apiVersion: 'v1', kind: 'Secret', metadata, type, data })
  host.stdio.stdout(
    flags.bool('print-join-command')
      ? `kubeadm join ${server} --token ${token} --discovery-token-ca-cert-hash sha256:${authorityHash(host)} \n`
      : `${token}\n`,
  )
}

/** Of the public key of the cluster's authority, by which who joins knows the right cluster. */
function authorityHash({ disk }: Host): string {
  const bytes = fromPem(disk.readText('/etc/kubernetes/pki/ca.crt') ?? '', 'CERTIFICATE')
  const body = partsOf(bytes && readAll(bytes)?.[0])[0]
  const key = partsOf(body)[6]
  if (!key) throw new KubeadmError('failed to load CA certificate: /etc/kubernetes/pki/ca.crt')
  return sha256(key.bytes)
}

async function list(host: Host, client: RestClient): Promise<void> {
  const found = await client.list<Secret>(secrets, namespace, { fieldSelector: `type=${type}` })
  const nowMs = host.clock.unixMs()
  const rows = found.items.map(({ data = {} }) => {
    const field = (name: string) => decodeBase64(data[name] ?? '') ?? ''
    const expiration = field('expiration')
    const usages = ['authentication', 'signing'].filter((usage) => field(`usage-bootstrap-${usage}`) === 'true')
    const restMs = Date.parse(expiration) - nowMs
    return [
      `${field('token-id')}.${field('token-secret')}`,
      expiration === '' ? '<forever>' : restMs < 0 ? '<invalid>' : restText(restMs),
      expiration === '' ? '<never>' : expiration,
      usages.join(','),
      field('description') || '<none>',
      field('auth-extra-groups') || '<none>',
    ]
  })
  if (rows.length === 0) return
  const head = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  host.stdio.stdout(alignRows([head, ...rows], { minWidth: 10, padding: 3 }))
}

function restText(ms: number): string {
  const [hours, minutes] = [Math.floor(ms / 3_600_000), Math.floor(ms / 60_000)]
  if (hours >= 1) return `${hours}h`
  return minutes >= 1 ? `${minutes}m` : `${Math.floor(ms / 1000)}s`
}
