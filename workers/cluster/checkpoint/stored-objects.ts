// The API objects in a checkpoint.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { KeyValue } from '../../protocols/etcd.ts'
import type { EtcdDirectory } from './etcd-files.ts'
import type { MachineState } from './machine-state.ts'

/** The keys of the data directory in use. After `etcdutl snapshot restore` that is not the one with the highest revision. */
export function currentKeys(machines: readonly MachineState[]): readonly KeyValue[] {
  const directories = machines.flatMap(({ etcd }) => etcd).map((one) => ({ ...one, renewedAtMs: lastRenewal(one) }))
  return directories.sort((a, b) => b.renewedAtMs - a.renewedAtMs || b.revision - a.revision)[0]?.keys ?? []
}

export function objectOf({ key, value }: KeyValue): KubeObject | undefined {
  const object = value as Partial<KubeObject> | undefined
  return key.startsWith('/registry/') && object?.kind && object.metadata?.uid ? (object as KubeObject) : undefined
}

function lastRenewal({ keys }: EtcdDirectory): number {
  return keys.reduce((last, { value }) => {
    const renewTime = (value as { readonly spec?: { readonly renewTime?: string } } | undefined)?.spec?.renewTime
    return Math.max(last, Date.parse(renewTime ?? '') || 0)
  }, 0)
}
