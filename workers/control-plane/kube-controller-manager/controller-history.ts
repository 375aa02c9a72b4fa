// The ControllerRevisions of DaemonSets and StatefulSets. Like pkg/controller/history.
import { sortKeys } from '../../apimachinery/sort-keys.ts'
import type { ControllerRevision, DaemonSet, StatefulSet } from '../../apis/apps/types.ts'
import { controllerRevisions } from '../../apis/resources.ts'
import { isApiError, type RestClient } from '../../client-go/rest-client.ts'
import { controllerReference } from './pod-control.ts'

export function revisionData({ spec }: DaemonSet | StatefulSet): Readonly<Record<string, unknown>> {
  return { spec: { template: { ...spec.template, $patch: 'replace' } } }
}

export function newRevision(
  owner: DaemonSet | StatefulSet,
  name: string,
  labels: Readonly<Record<string, string>>,
  revision: number,
): ControllerRevision {
  const { namespace, annotations } = owner.metadata
  const data = revisionData(owner)
  return {
    kind: 'ControllerRevision',
    apiVersion: 'apps/v1',
    metadata: {
      name,
      namespace,
      labels: { ...owner.spec.template.metadata?.labels, ...labels },
      ...(annotations && { annotations }),
      ownerReferences: [controllerReference(owner)],
    },
    data: sortKeys(data) as typeof data,
    revision,
  }
}

export async function deleteRevision(client: RestClient, { metadata }: ControllerRevision): Promise<void> {
  try {
    await client.delete(controllerRevisions, metadata.namespace ?? '', metadata.name)
  } catch (error) {
    if (!isApiError(error, 'NotFound')) throw error
  }
}

export function byRevision(a: ControllerRevision, b: ControllerRevision): number {
  return a.revision - b.revision || (a.metadata.name < b.metadata.name ? -1 : 1)
}
