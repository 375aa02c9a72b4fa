// Rewrites the state of a checkpoint of revision 0 to what today's programs accept. Such a checkpoint was written by
// release 0.2.0, or converted from format 1. The simulation itself has no special cases for either.
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import type { Topology } from '#workers/contract/topology.ts'
import type { KeyValue } from '#workers/protocols/etcd.ts'
import type { SavedContainer } from '#workers/runtime/containerd/core/container.ts'
import { Cluster } from '../../cluster.ts'
import type { MachineState } from '../machine-state.ts'
import { currentKeys } from '../stored-objects.ts'
import { migrateCorefile, migrateMetricsServer, migrateSandbox } from './add-ons.ts'
import { migrateComponentFlags } from './component-flags.ts'
import { CredentialMigration } from './credentials.ts'
import { SavedDisk } from './saved-disk.ts'

type State = {
  readonly machines: readonly MachineState[]
  readonly shells: readonly (readonly [terminal: number, script: string])[]
}

export function migrateState<T extends State>(state: T, seed: number, topology: Topology): T {
  const stock = new Cluster({ seed, topology, settle: async () => {}, isEmpty: true })
  const disks = state.machines.map((machine) => new SavedDisk(machine, stock))
  const credentials = descendsFromFormat1(state.machines) ? new CredentialMigration(disks) : undefined
  const migrateText = (text: string, disk?: SavedDisk, path?: string): string =>
    credentials ? migrateCorefile(credentials.migrate(text, disk, path)) : text
  // The members of an etcd cluster share their values, and still do afterwards.
  const values = new Map<unknown, unknown>()
  const migrateKey = (kv: KeyValue): KeyValue => {
    if (!values.has(kv.value)) {
      const visit = kv.key.startsWith('/registry/secrets/') ? inBase64(migrateText) : migrateText
      const isAffected = credentials !== undefined || kv.key.includes('metrics')
      values.set(kv.value, isAffected ? mapJson(kv.value, visit) : kv.value)
    }
    return { ...kv, value: values.get(kv.value) as KeyValue['value'] }
  }
  const machines = disks.map((disk): MachineState => {
    const files = migrateComponentFlags(disk, credentials !== undefined).map((entry) =>
      entry.type === 'file' && (credentials || isMetricsServer(entry.data?.[0]))
        ? { ...entry, data: mapJson(entry.data ?? '', (text) => migrateText(text, disk, entry.path)) }
        : entry,
    )
    return {
      ...disk.machine,
      files,
      etcd: disk.machine.etcd.map((one) => ({ ...one, keys: one.keys.map(migrateKey) })),
    }
  })
  return { ...state, machines, shells: state.shells.map(([terminal, script]) => [terminal, migrateText(script)]) }
}

/** Release 0.2.0 did not record this, but only release 0.1.0 stored so short a ClusterConfiguration. */
function descendsFromFormat1(machines: readonly MachineState[]): boolean {
  const stored = currentKeys(machines).find(({ key }) => key === '/registry/configmaps/kube-system/kubeadm-config')
  const { data } = (stored?.value ?? {}) as { readonly data?: Readonly<Record<string, string>> }
  return (
    machines.some(({ isFormat1 }) => isFormat1) || data?.['ClusterConfiguration']?.includes('certificatesDir') === false
  )
}

function isMetricsServer(record: unknown): boolean {
  return (
    (record as Partial<SavedContainer> | undefined)?.container?.config?.image?.includes('/metrics-server:') === true
  )
}

function inBase64(migrate: (text: string) => string): (text: string) => string {
  return (encoded) => {
    const text = decodeBase64(encoded) ?? ''
    const migrated = migrate(text)
    return migrated === text ? encoded : encodeBase64(migrated)
  }
}

/** A copy with every string, container and sandbox migrated. */
function mapJson<T>(value: T, migrate: (text: string) => string): T {
  if (typeof value === 'string') return migrate(value) as T
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item: unknown) => mapJson(item, migrate)) as T
  const entries = Object.entries(migrateSandbox(migrateMetricsServer(value))).map(([key, item]) => [
    key,
    mapJson(item, migrate),
  ])
  return Object.fromEntries(entries) as T
}
