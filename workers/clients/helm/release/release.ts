// A release in the JSON form that Helm stores. Like helm/pkg/release/v1.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import type { JsonObject } from '#workers/apimachinery/json-value.ts'
import type { Host } from '#workers/simulation/host.ts'
import { type Chart, type Metadata, otherFilesOf, templatesOf } from '../chart/chart.ts'
import { coalesceValues } from '../chart/dependencies.ts'
import { fromJson, toJson, type Values } from '../chart/values.ts'
import { formatGoTime, layouts } from '../go-time.ts'

export type Status =
  | 'deployed'
  | 'uninstalled'
  | 'superseded'
  | 'failed'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback'

export type Hook = {
  readonly name: string
  readonly kind: string
  readonly path: string
  readonly manifest: string
  readonly events: readonly string[]
  last_run?: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string }
  readonly weight?: number
  readonly delete_policies?: readonly string[]
}

type StoredFile = { readonly name: string; readonly data: string }

type StoredChart = {
  readonly metadata: Metadata
  readonly lock: null
  readonly templates: readonly StoredFile[]
  readonly values: JsonObject | null
  readonly schema: string | null
  readonly files: readonly StoredFile[]
}

export type Release = {
  readonly name: string
  readonly info: {
    readonly first_deployed: string
    readonly last_deployed: string
    deleted?: string
    description: string
    status: Status
    readonly notes?: string | undefined
  }
  readonly chart: StoredChart
  /** The values that the user gave. */
  readonly config?: JsonObject | undefined
  readonly manifest?: string | undefined
  readonly hooks?: readonly Hook[] | undefined
  readonly version: number
  readonly namespace: string
  readonly apply_method?: 'ssa' | 'csa'
  /** Those of the Secret; not part of the JSON. */
  readonly labels?: Readonly<Record<string, string>> | undefined
}

export function storedChart(chart: Chart): StoredChart {
  const encode = ([name, text]: readonly [string, string]): StoredFile => ({ name, data: encodeBase64(text) })
  const schema = chart.files.get('values.schema.json')
  return {
    metadata: chart.metadata,
    lock: null,
    templates: templatesOf(chart).map(encode),
    // Subcharts are not stored, so their defaults are kept here for `helm get values --all`.
    values: toJson(coalesceValues(chart, {})) as JsonObject,
    schema: schema === undefined ? null : encodeBase64(schema),
    files: otherFilesOf(chart).map(encode),
  }
}

export function configOf({ config }: Release): Values {
  return fromJson(config ?? {}) as Values
}

export function computedValues(release: Release): Values {
  const { metadata, values } = release.chart
  return coalesceValues(
    { metadata, values: fromJson(values ?? {}) as Values, files: new Map(), subcharts: [] },
    configOf(release),
  )
}

export function timestamp({ clock }: Host): string {
  return formatGoTime(clock.unixMs(), layouts.rfc3339Nano)
}

export function checkReleaseName(name: string): string | undefined {
  const pattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
  if (name.length <= 53 && pattern.test(name)) return undefined
  return `invalid release name, must match regex ${pattern.source} and the length must not be longer than 53`
}
