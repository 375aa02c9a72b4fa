// A cluster at one moment, as plain data.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Problem } from '../../contract/problems.ts'
import type { SecretList } from '../../contract/recording.ts'
import type { ShareDifference } from '../../contract/sharing.ts'
import type { Topology } from '../../contract/topology.ts'
import type { UnitStates } from '../../simulation/host.ts'

export type SharedFile = { readonly name: string; readonly text: string; readonly isExecutable: boolean }

export type MachinePresent = {
  readonly name: string
  readonly on: boolean
  readonly units: UnitStates
  /** A hash of each file that differs from the machine's image, outside the directories that its daemons manage. */
  readonly files: Readonly<Record<string, number>>
}

export type Present = {
  readonly seed: number
  /** With the machines as they are now. */
  readonly topology: Topology
  readonly objects: readonly KubeObject[]
  /** The manifests of add-ons that the simulated internet serves, in the order of their installation. */
  readonly addOnUrls: readonly string[]
  readonly images: readonly { readonly name: string; readonly labels: Readonly<Record<string, string>> }[]
  readonly clusterDescription: unknown
  readonly machines: readonly MachinePresent[]
  /** Partitions, slow links and traffic. */
  readonly faults: readonly Fault[]
  readonly files: readonly SharedFile[]
  /** Of kubectl's current context. */
  readonly namespace: string
  readonly secrets: SecretList
  /** The texts of our own examples that the run has had. */
  readonly samples: readonly string[]
  /** The lowercase words of the problems and warnings, before they were masked. */
  readonly reportedWords: readonly string[]
  readonly problems: readonly Problem[]
  /** The virtual time since the first input. */
  readonly ageMs: number
  /** What no input can carry. */
  readonly omissions: readonly ShareDifference[]
}

/** Identifies an object in both clusters, and names it for the user. */
export function labelOf({ kind, metadata: { namespace, name } }: KubeObject): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`
}

/** Unlike the label, it tells apart the kinds of two API groups. */
export function idOf(object: KubeObject): string {
  return `${object.apiVersion?.replace(/\/?[^/]*$/, '')} ${labelOf(object)}`
}

export function byId(objects: readonly KubeObject[]): ReadonlyMap<string, KubeObject> {
  return new Map(objects.map((object) => [idOf(object), object]))
}

export function named(
  type: Extract<ShareDifference, { names: unknown }>['type'],
  names: Iterable<string>,
): ShareDifference[] {
  const sorted = [...new Set(names)].sort()
  return sorted.length > 0 ? [{ type, names: sorted }] : []
}
