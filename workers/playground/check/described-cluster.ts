// Finds the descriptions among the applied files, and the entry of a ClusterDescription that a finding asks for.
import type { ManifestDocument } from '../../clients/kubectl/resource/manifest-reader.ts'
import type { Problem } from '../../contract/problems.ts'
import type { ManifestReport } from '../../protocols/manifest-report.ts'
import {
  type ClusterDescription,
  clusterDescriptionProblems,
  fieldsByKind,
  isClusterDescription,
  type ListedObject,
  type ListField,
} from '../../well-known/cluster-description.ts'
import { isImageDescription } from '../../well-known/is-image-description.ts'
import { documentsOf } from '../problems/manifest-lines.ts'
import type { ViewContext } from '../views/view-context.ts'

type AppliedDocument = ManifestDocument & { readonly file: string }
export type DescribedCluster = AppliedDocument & { readonly value: ClusterDescription }
export type Requirement = ListedObject & { readonly field: ListField }

const descriptionsByFile = new WeakMap<ManifestReport, readonly AppliedDocument[]>()

/** Of images and of the cluster, oldest first. */
export function appliedDescriptions({ viewState }: ViewContext): AppliedDocument[] {
  return [...viewState.manifests.values()].flatMap(descriptionsIn)
}

function descriptionsIn(report: ManifestReport): readonly AppliedDocument[] {
  const found =
    descriptionsByFile.get(report) ??
    (report.text.includes('wheelhouse/v1') ? documentsOf(report) : [])
      .filter(({ value }) => isImageDescription(value))
      .map((document) => ({ ...document, file: report.file }))
  descriptionsByFile.set(report, found)
  return found
}

/** The latest valid one. */
export function describedCluster(context: ViewContext): DescribedCluster | undefined {
  const stored = context.viewState.clusterDescription
  return (
    stored &&
    descriptionsIn(stored).findLast(
      (one): one is DescribedCluster =>
        isClusterDescription(one.value) && one.duplicates.length + clusterDescriptionProblems(one.value).length === 0,
    )
  )
}

/** Undefined if no list of a description could settle the finding. */
export function requirementOf({
  cause,
  missing,
  needs,
}: Pick<Problem, 'missing' | 'needs'> & { readonly cause: string }): Requirement | undefined {
  const field = Object.entries(fieldsByKind).find(([kind]) => kind === missing?.kind)?.[1]
  if (missing && field) {
    const { name, namespace } = missing
    return { field, name, ...(namespace && { namespace }), ...(needs?.keys?.length ? { keys: needs.keys } : {}) }
  }
  if (needs?.host) return { field: 'hosts', name: needs.host.name }
  if (needs?.storage?.className) return { field: 'storageClasses', name: needs.storage.className }
  const name = featuresByCause[cause]
  return name ? { field: 'features', name } : undefined
}

const featuresByCause: Readonly<Record<string, string>> = {
  'no-load-balancer': 'loadBalancer',
  'no-metrics': 'metrics',
  'no-ingress-controller': 'defaultIngressClass',
}

export function entriesOf(description: ClusterDescription, field: ListField): ListedObject[] {
  return (description[field] ?? []).map((entry) => (typeof entry === 'string' ? { name: entry } : entry))
}

export function entryFor(description: ClusterDescription, wanted: Requirement): ListedObject | undefined {
  const entry = entriesOf(description, wanted.field).find(
    ({ name, namespace = wanted.namespace }) =>
      namespace === wanted.namespace &&
      (name.startsWith('*.') ? wanted.name.endsWith(name.slice(1)) : name === wanted.name),
  )
  return entry ?? (isImplied(description, wanted) ? wanted : undefined)
}

/** A listed object implies its namespace, a Service its host name, and a Gateway or its class the Gateway API. */
function isImplied(description: ClusterDescription, { field, name }: Requirement): boolean {
  if (field === 'namespaces')
    return Object.values(fieldsByKind).some((one) =>
      entriesOf(description, one).some(({ namespace }) => namespace === name),
    )
  if (field === 'hosts') {
    const [service, inNamespace, ...rest] = name.replace(/\.svc(\.cluster\.local)?$/, '').split('.')
    return (
      rest.length === 0 &&
      entriesOf(description, 'services').some(
        (one) => one.name === service && (!inNamespace || (one.namespace ?? inNamespace) === inNamespace),
      )
    )
  }
  const hasGateways = Boolean(description.gateways?.length || description.gatewayClasses?.length)
  return field === 'customResources' && name.endsWith('.gateway.networking.k8s.io') && hasGateways
}
