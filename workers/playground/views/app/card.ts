import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { AppCard } from '#workers/contract/view-models/app.ts'
import type { ObjectName } from '#workers/contract/view-models/object-name.ts'
import { nameOf, type ViewContext } from '../view-context.ts'

export function idOf(object: KubeObject | ObjectName): string {
  const { kind, namespace, name } = 'metadata' in object ? nameOf(object) : object
  return `${kind}/${namespace}/${name}`
}

/** With the UID '' if the object does not exist. */
export function lookUp(context: ViewContext, kind: string, namespace: string, name: string): ObjectName {
  return { uid: context.find([kind], `${namespace}/${name}`)?.metadata.uid ?? '', kind, namespace, name }
}

/** A card with a title and nothing else. */
export function plainCard(type: AppCard['type'], object: ObjectName): AppCard {
  const id = idOf(object)
  const empty = { details: [], services: [], pods: [], podCount: 0, rows: [], badges: [] }
  return { id, type, object, caption: object.kind, members: [id], ...empty }
}
