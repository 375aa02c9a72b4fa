// kubeadm token: tokens with which machines may join, as Secrets that the API server knows callers by. Like
// cmd/kubeadm/app/cmd/token.go.
import { decodeBase64, encodeBase64 } from '../apimachinery/base64.ts'
import { alignRows } from '../apimachinery/tab-writer.ts'
import type { Secret } from '../apis/core/types.ts'
import { secrets } from '../apis/resources.ts'
import { loadKubeconfig } from '../client-go/kubeconfig.ts'
import { RestClient } from '../client-go/rest-client.ts'
import { sha256 } from '../lib/hash.ts'
import { fromPem, partsOf, readAll } from '../lib/x509/der.ts'
import type { Host } from '../simulation/host.ts'
import { KubeadmError } from './kubeadm-error.ts'

const namespace = 'kube-system'
const type = 'bootstrap.kubernetes.io/token'
const groups = 'system:bootstrappers:kubeadm:default-node-token'
const dayMs = 86_400_000
const pattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const adminConfig = '/etc/kubernetes/admin.conf'

export async function runToken(host: Host, release: string): Promise<void> {
  const [, subcommand = '', given] = host.args.filter((arg) => !arg.startsWith('-'))
  if (subcommand === 'generate') return host.stdio.stdout(`${drawToken(host)}\n`)
  if (!['create', 'list', 'delete'].includes(subcommand))
    throw new KubeadmError(
      subcommand === ''
        ? 'missing subcommand; "token" is not meant to be run on its own'
        : `unknown command "${subcommand}" for "kubeadm token"`,
    )
  if (!host.disk.has(adminConfig))
    throw new KubeadmError(`failed to load admin kubeconfig: open ${adminConfig}: no such file or directory`)
  const config = await loadKubeconfig(host, adminConfig)
  const userAgent = `kubeadm/${release} (linux/amd64) kubernetes`
  const client = new RestClient(host, { ...config, userAgent, qps: 0, timeoutMs: 10_000 })
  if (subcommand === 'list') return list(host, client)
  if (subcommand === 'create') return create(host, client, given ?? drawToken(host), config.server)
  const id = (given ?? '').split('.')[0] ?? ''
  if (!/^[a-z0-9]{6}$/.test(id))
    throw new KubeadmError(
      `given token "${given ?? ''}" didn't match pattern "^([a-z0-9]{6})$" or "^([a-z0-9]{6})\\\\.([a-z0-9]{16})$"`,
    )
  await client.delete(secrets, namespace, `bootstrap-token-${id}`)
  host.stdio.stdout(`bootstrap token "${id}" deleted\n`)
}

function drawToken({ random, choices }: Host): string {
  const letters = 'abcdefghijklmnopqrstuvwxyz0123456789'
  const draw = (length: number) => Array.from({ length }, () => letters[random.below(letters.length)]).join('')
  return choices.choose('token', 'bootstrap', `${draw(6)}.${draw(16)}`)
}

async function create(host: Host, client: RestClient, token: string, server: string): Promise<void> {
  const [, id, secret] = pattern.exec(token) ?? []
  if (id === undefined || secret === undefined)
    throw new KubeadmError(
      `the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    )
  const ttl = /--ttl[= ](\d+)([hms]?)/.exec(host.args.join(' '))
  const unitMs = { h: 3_600_000, m: 60_000, s: 1000, '': 1 }[ttl?.[2] ?? 'h'] ?? 1
  const ttlMs = ttl ? Number(ttl[1]) * unitMs : dayMs
  const expiration = `${new Date(host.clock.unixMs() + ttlMs).toISOString().slice(0, 19)}Z`
  const fields = {
    'auth-extra-groups': groups,
    ...(ttlMs === 0 ? {} : { expiration }),
    'token-id': id,
    'token-secret': secret,
    'usage-bootstrap-authentication': 'true',
    'usage-bootstrap-signing': 'true',
  }
  const data = Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, encodeBase64(value)]))
  const metadata = { name: `bootstrap-token-${id}`, namespace }
  await client.create<Secret>(secrets, namespace, { apiVersion: 'v1', kind: 'Secret', metadata, type, data })
  host.stdio.stdout(
    host.args.includes('--print-join-command')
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
