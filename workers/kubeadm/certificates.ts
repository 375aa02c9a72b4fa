// kubeadm certs: the certificates that kubeadm has made on a machine of the control plane, until when they are good, and new ones in
// their place. Like cmd/kubeadm/app/cmd/certs.go. Nothing here asks for the date of a certificate: those that have run out do not stop
// the cluster.
import { decodeBase64, encodeBase64 } from '../apimachinery/base64.ts'
import { alignRows } from '../apimachinery/tab-writer.ts'
import { readCertificate } from '../lib/x509/certificate.ts'
import { ascii, toPem } from '../lib/x509/der.ts'
import { writtenOut } from '../lib/x509/written-out.ts'
import type { Host } from '../simulation/host.ts'
import { KubeadmError } from './kubeadm-error.ts'

const folder = '/etc/kubernetes'
const pki = `${folder}/pki`

type Known = { readonly name: string; readonly path: string; readonly authority: string; readonly about: string }

const known: readonly Known[] = [
  ['admin.conf', 'admin.conf', 'ca', 'embedded in the kubeconfig file for the admin to use and for kubeadm itself'],
  ['apiserver', 'pki/apiserver.crt', 'ca', 'for serving the Kubernetes API'],
  ['apiserver-etcd-client', 'pki/apiserver-etcd-client.crt', 'etcd-ca', 'the apiserver uses to access etcd'],
  ['apiserver-kubelet-client', 'pki/apiserver-kubelet-client.crt', 'ca', 'for the API server to connect to kubelet'],
  [
    'controller-manager.conf',
    'controller-manager.conf',
    'ca',
    'embedded in the kubeconfig file for the controller manager to use',
  ],
  ['etcd-healthcheck-client', 'pki/etcd/healthcheck-client.crt', 'etcd-ca', 'for liveness probes to healthcheck etcd'],
  ['etcd-peer', 'pki/etcd/peer.crt', 'etcd-ca', 'for etcd nodes to communicate with each other'],
  ['etcd-server', 'pki/etcd/server.crt', 'etcd-ca', 'for serving etcd'],
  ['front-proxy-client', 'pki/front-proxy-client.crt', 'front-proxy-ca', 'for the front proxy client'],
  ['scheduler.conf', 'scheduler.conf', 'ca', 'embedded in the kubeconfig file for the scheduler manager to use'],
  ['super-admin.conf', 'super-admin.conf', 'ca', 'embedded in the kubeconfig file for the super-admin'],
].map(([name = '', path = '', authority = '', about = '']) => ({ name, path: `${folder}/${path}`, authority, about }))

const authorities: readonly (readonly [name: string, path: string])[] = [
  ['ca', `${pki}/ca.crt`],
  ['etcd-ca', `${pki}/etcd/ca.crt`],
  ['front-proxy-ca', `${pki}/front-proxy-ca.crt`],
]

/**
 * Those that no program of this simulation reads: they are there for people. Put where they belong when somebody first looks at a
 * machine of the control plane.
 */
export function layOutCertificates({ disk, machine }: Host): void {
  if (!disk.has(`${folder}/manifests/kube-apiserver.yaml`) || disk.has(`${pki}/apiserver.crt`)) return
  const service = ['', '.default', '.default.svc', '.default.svc.cluster.local'].map((more) => `kubernetes${more}`)
  const put = (name: string, text: string) => disk.write(`${pki}/${name}.crt`, simple(text))
  put(
    'apiserver',
    `CN=kube-apiserver;issuer=CN=kubernetes;names=${[machine.name, ...service, '10.96.0.1', machine.address]}`,
  )
  put('apiserver-kubelet-client', 'O=kubeadm:cluster-admins,CN=kube-apiserver-kubelet-client;issuer=CN=kubernetes')
  put('front-proxy-ca', 'CN=front-proxy-ca')
  put('front-proxy-client', 'CN=front-proxy-client;issuer=CN=front-proxy-ca')
}

function simple(text: string): string {
  return toPem(ascii(text), 'CERTIFICATE')
}

export function checkExpiration({ disk, stdio, clock }: Host): void {
  const nowMs = clock.unixMs()
  const rows = known.map(({ name, path, authority }) => {
    const endMs = endOf(disk.readText(path) ?? '')
    return endMs === undefined
      ? [`!MISSING! ${name}`, '', '', '', '']
      : [name, dateText(endMs), restText(endMs - nowMs), authority, 'no']
  })
  const head = ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED']
  stdio.stdout(`${table([head, ...rows])}\n`)
  const others = authorities.map(([name, path]) => {
    const endMs = endOf(disk.readText(path) ?? '')
    return endMs === undefined
      ? [`!MISSING! ${name}`, '', '', '']
      : [name, dateText(endMs), restText(endMs - nowMs), 'no']
  })
  stdio.stdout(table([['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'], ...others]))
}

function table(rows: readonly (readonly string[])[]): string {
  return alignRows(rows, { minWidth: 10, padding: 3 })
}

export async function renew(host: Host, wanted: string): Promise<void> {
  const { disk, stdio, clock } = host
  const chosen = known.filter(({ name }) => wanted === 'all' || name === wanted)
  if (wanted === '') throw new KubeadmError('subcommand is required')
  if (chosen.length === 0) throw new KubeadmError(`unknown command "${wanted}" for "kubeadm certs renew"`)
  const nowMs = Math.floor(clock.unixMs())
  for (const { path, about } of chosen) {
    const text = disk.readText(path)
    const made = text === undefined ? undefined : renewed(text, nowMs)
    if (made !== undefined) disk.write(path, made)
    stdio.stdout(made === undefined ? `MISSING! certificate ${about}\n` : `certificate ${about} renewed\n`)
  }
  await disk.sync()
  if (wanted === 'all')
    stdio.stdout(
      '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
    )
}

const embedded = /(client-certificate-data: )(\S+)/

/** The same, made now. */
function renewed(text: string, nowMs: number): string | undefined {
  const since = (old: string) => `${old.replace(/;since=\d+/, '')};since=${nowMs}`
  const data = decodeBase64(embedded.exec(text)?.[2] ?? '')
  if (data) {
    const identity = data.includes(';') ? data : `${data};`
    return text.replace(embedded, `$1${encodeBase64(since(identity))}`)
  }
  const body = decodeBase64(text.replace(/-----.*?-----|\s/g, ''))
  return body?.includes('CN=') ? simple(since(body)) : undefined
}

function endOf(text: string): number | undefined {
  const data = decodeBase64(embedded.exec(text)?.[2] ?? '')
  const shown = data || text
  return readCertificate(writtenOut(shown) ?? shown)?.notAfterMs
}

/** `Dec 23, 2027 07:22 UTC`. */
function dateText(ms: number): string {
  const [, day = '', month = '', year = '', time = ''] = new Date(ms).toUTCString().split(' ')
  return `${month} ${day}, ${year} ${time.slice(0, 5)} UTC`
}

/** Like duration.ShortHumanDuration, as far as certificates last. */
function restText(ms: number): string {
  const hours = Math.floor(ms / 3_600_000)
  if (hours < 0) return '<invalid>'
  if (hours < 1) return `${Math.floor(ms / 60_000)}m`
  if (hours < 24) return `${hours}h`
  return hours < 24 * 365 ? `${Math.floor(hours / 24)}d` : `${Math.floor(hours / 24 / 365)}y`
}
