// Release 0.1.0 implied most flags of the control plane and ignored those that it did not implement. Release 0.2.0 did the
// same for any command line of that shape. This writes the implied flags out and removes the ignored ones.
import { isSeq, parseDocument } from 'yaml'
import type { FlagCatalog } from '#workers/component-base/flag-catalog.ts'
import { catalog as apiServerCatalog } from '#workers/control-plane/kube-apiserver/options/flag-catalog.ts'
import { catalog as managerCatalog } from '#workers/control-plane/kube-controller-manager/flag-catalog.ts'
import { catalog as schedulerCatalog } from '#workers/control-plane/kube-scheduler/flag-catalog.ts'
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import { catalog as kubeletCatalog } from '#workers/node/kubelet/flag-catalog.ts'
import type { DiskEntry } from '#workers/os/fs/disk-entries.ts'
import type { PodSandbox } from '#workers/protocols/cri.ts'
import type { SavedContainer } from '#workers/runtime/containerd/core/container.ts'
import { isStaticPodManifest } from '../machine-state.ts'
import { migrateKubeletConfig } from './kubelet-config.ts'
import { type SavedDisk, textOf } from './saved-disk.ts'

const pki = '/etc/kubernetes/pki'
const apiServerSettings = {
  'allow-privileged': 'true',
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'enable-bootstrap-token-auth': 'true',
  'etcd-servers': 'http://127.0.0.1:2379',
  'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
  'requestheader-allowed-names': 'front-proxy-client',
  'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  'service-cluster-ip-range': '10.96.0.0/16',
}
const apiServerFiles = {
  'client-ca-file': 'ca.crt',
  'kubelet-client-certificate': 'apiserver-kubelet-client.crt',
  'kubelet-client-key': 'apiserver-kubelet-client.key',
  'proxy-client-cert-file': 'front-proxy-client.crt',
  'proxy-client-key-file': 'front-proxy-client.key',
  'requestheader-client-ca-file': 'front-proxy-ca.crt',
  'service-account-key-file': 'sa.pub',
  'service-account-signing-key-file': 'sa.key',
  'tls-cert-file': 'apiserver.crt',
  'tls-private-key-file': 'apiserver.key',
}
const ignoredPlugins = `AlwaysDeny DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration ImagePolicyWebhook
  LimitPodHardAntiAffinityTopology NamespaceAutoProvision NamespaceExists OwnerReferencesPermissionEnforcement
  PodNodeSelector PodTolerationRestriction`.split(/\s+/)
const kubeletFlagFile =
  /^\/(etc\/default\/kubelet|var\/lib\/kubelet\/kubeadm-flags\.env|.*\/kubelet\.service(\.d\/.*)?)$/

function nameOf(word: string): string {
  return /^--([^=]+)/.exec(word)?.[1] ?? ''
}

/** The flags that used to be ignored. --authentication-config was always rejected. */
function ignoredFlags({ unsupported }: FlagCatalog): (name: string) => 'bool' | 'value' | undefined {
  const table = flagTable(unsupported)
  return (name) =>
    !Object.hasOwn(table, name) || name === 'authentication-config'
      ? undefined
      : table[name]?.type === 'bool'
        ? 'bool'
        : 'value'
}

function withoutIgnored(words: readonly string[], catalog: FlagCatalog): string[] {
  const kindOf = ignoredFlags(catalog)
  const takesNext = (word = '') => !word.includes('=') && kindOf(nameOf(word)) === 'value'
  return words.filter((word, index) => !kindOf(nameOf(word)) && !takesNext(words[index - 1]))
}

function withoutUnsupportedPlugins(word: string): string {
  const [, flag = '', list = ''] = /^--((?:en|dis)able-admission-plugins)=(.*)$/.exec(word) ?? []
  return flag
    ? `--${flag}=${list
        .split(',')
        .filter(
          (plugin) => !(flag.startsWith('enable') ? ignoredPlugins.includes(plugin) : plugin.startsWith('Certificate')),
        )
        .join(',')}`
    : word
}

/** The command line of a control plane component as it has to be written now. Any other is returned as it is. */
export function migrateCommand(words: readonly string[], exists: (path: string) => boolean): readonly string[] {
  const has = (name: string) => words.some((word) => nameOf(word) === name)
  const add = (flags: readonly (readonly [string, string])[]) =>
    flags.flatMap(([name, value]) => (has(name) ? [] : `--${name}=${value}`))
  const program = words[0]?.split('/').at(-1)
  if (program === 'kube-apiserver' && !has('service-account-key-file') && !has('service-account-signing-key-file')) {
    const files = Object.entries(apiServerFiles).map(([name, file]) => [name, `${pki}/${file}`] as const)
    const kept = withoutIgnored(words, apiServerCatalog).map(withoutUnsupportedPlugins)
    return [...kept, ...add([...Object.entries(apiServerSettings), ...files.filter(([, path]) => exists(path))])]
  }
  if (!has('kubeconfig') || has('authentication-kubeconfig')) return words
  if (program === 'kube-scheduler') return withoutIgnored(words, schedulerCatalog)
  if (program !== 'kube-controller-manager') return words
  const ca = words.find((word) => nameOf(word) === 'root-ca-file')?.split('=')[1] ?? ''
  const key = ca.replace(/\.crt$/, '.key')
  const signer = [
    ['cluster-signing-cert-file', ca],
    ['cluster-signing-key-file', key],
  ] as const
  return [...withoutIgnored(words, managerCatalog), ...(key !== ca && exists(key) ? add(signer) : [])]
}

/** Undefined if the text is no manifest that needs a change. Comments are kept. */
function migrateManifest(text: string, disk: SavedDisk): { readonly text: string; readonly name: string } | undefined {
  if (text.length > 100_000 || !/\bkube-(apiserver|controller-manager|scheduler)\b/.test(text)) return undefined
  const document = parseDocument(text)
  const command = document.errors.length === 0 && document.getIn(['spec', 'containers', 0, 'command'])
  if (!isSeq(command) || document.get('kind') !== 'Pod') return undefined
  const args = document.getIn(['spec', 'containers', 0, 'args'])
  const items = [...command.items, ...(isSeq(args) ? args.items : [])]
  const words = items.map(String)
  const migrated = migrateCommand(words, (path) => disk.read(path) !== undefined)
  if (migrated.join() === words.join()) return undefined
  command.items = migrated.map((word) => items[words.indexOf(word)] ?? word)
  if (isSeq(args)) document.deleteIn(['spec', 'containers', 0, 'args'])
  return {
    text: document.toString({ indentSeq: false, lineWidth: 0 }),
    name: String(document.getIn(['metadata', 'name'])),
  }
}

/** `includesCopies`: also manifests that are not in use, such as one that was moved away to stop a component. */
export function migrateComponentFlags(disk: SavedDisk, includesCopies: boolean): readonly DiskEntry[] {
  const replaced = new Set<string>()
  const files = disk.machine.files.map((entry) => {
    const [text, isActive] = [textOf(entry), isStaticPodManifest(entry.path)]
    if (text === undefined) return entry
    if (kubeletFlagFile.test(entry.path)) return { ...entry, data: migrateKubeletFlags(text, disk) }
    if (entry.path === '/var/lib/kubelet/config.yaml') return { ...entry, data: migrateKubeletConfig(text) }
    const migrated = (isActive || includesCopies) && migrateManifest(text, disk)
    if (migrated && isActive) replaced.add(migrated.name)
    return migrated ? { ...entry, data: migrated.text } : entry
  })
  return replaced.size === 0 ? files : withoutStaticPods(files, replaced)
}

function migrateKubeletFlags(text: string, disk: SavedDisk): string {
  const kubeconfig = disk.machine.files.find(({ path }) => path === '/etc/kubernetes/kubelet.conf')
  if (!kubeconfig || textOf(kubeconfig)?.includes('certificate-authority') !== false) return text
  const kindOf = ignoredFlags(kubeletCatalog)
  return text.replace(/--[\w-]+(=[^\s"']*)?/g, (word) => (kindOf(nameOf(word)) ? '' : word))
}

/** A changed manifest is a new pod. The old one must not start again first and take its ports. */
function withoutStaticPods(files: readonly DiskEntry[], names: ReadonlySet<string>): readonly DiskEntry[] {
  const ids = files.flatMap((entry) => {
    if (entry.type !== 'file' || !/^\/var\/lib\/containerd\/(containers|sandboxes)\//.test(entry.path)) return []
    const record = entry.data?.[0] as (Partial<SavedContainer> & { readonly value?: PodSandbox }) | undefined
    const pod = record?.container?.config.labels['io.kubernetes.pod.name'] ?? record?.value?.config.metadata.name ?? ''
    const isStatic = [...names].some((name) => pod.startsWith(`${name}-`))
    return isStatic ? (record?.container?.id ?? record?.value?.id ?? []) : []
  })
  return files.filter(({ path }) => !path.startsWith('/var/lib/containerd/') || !ids.some((id) => path.includes(id)))
}
