// A plugin that runs only if --enable-admission-plugins names it.
import type { JsonObject } from '#workers/apimachinery/json-value.ts'
import { forbiddenStatus } from '#workers/apimachinery/status-error.ts'
import type { Host } from '#workers/simulation/host.ts'
import { reject } from '../../status-error.ts'
import type { AdmissionPlugin, Attributes } from '../admission.ts'

/** `config` is the plugin's entry in the admission configuration. An invalid one throws a ConfigError. */
export type OptionalPlugin = (config: JsonObject | undefined, host: Host) => Omit<AdmissionPlugin, 'name'>

/** Whether an object of a core resource is created or updated, and not through a subresource. */
export function writes({ kind, subresource, object }: Attributes, plural: string): boolean {
  return kind.group === '' && kind.plural === plural && subresource === '' && object !== undefined
}

export function forbid({ kind, name }: Attributes, reason: string): never {
  return reject(forbiddenStatus(kind, name, reason))
}
