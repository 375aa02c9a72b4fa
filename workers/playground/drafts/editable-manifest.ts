// A stored object as a user would write it. It leaves out what the server sets, which an edit of the text keeps.

import { jsonEqual } from '../../apimachinery/json-equal.ts'
import { at, isObject, type JsonObject } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import type { Kind } from '../../apis/define-kind.ts'
import { decodeManifest } from '../../cluster/explain/preview-apply.ts'
import { templatePaths } from '../references/table.ts'
import { builtInKindOf } from './draft-context.ts'

const serverAnnotation =
  /^(kubectl\.kubernetes\.io\/last-applied-configuration$|deprecated\.daemonset\.|(deployment|pv|volume|volume\.beta)\.kubernetes\.io\/(?!storage-class))/
/** Shown even with their default values, because they are what people come to change. */
const alwaysShown = /^(replicas|targetPort|requests|selector|labels|serviceAccountName|emptyDir)$/

export async function editableManifest(object: KubeObject): Promise<JsonObject> {
  const { apiVersion, kind, metadata: _, status: __, ...body } = object as JsonObject
  const { name, namespace, labels, annotations = {}, finalizers, ownerReferences } = object.metadata
  const own = Object.entries(annotations).filter(([key]) => !serverAnnotation.test(key))
  const metadata = {
    name,
    namespace,
    labels,
    annotations: own.length > 0 ? Object.fromEntries(own) : undefined,
    finalizers,
    ownerReferences,
  }
  let manifest: JsonObject = { apiVersion, kind, metadata, ...body }
  const builtIn = builtInKindOf(object)
  if (!builtIn || !(kind === 'Service' || templatePaths.has(builtIn.kind))) return manifest
  for (const path of allocatedFields(object)) manifest = withAt(manifest, path, undefined)
  await builtIn.open?.()
  return withoutDefaults(builtIn, manifest)
}

function allocatedFields(object: KubeObject): string[][] {
  const spec = at(object, 'spec')
  if (object.kind === 'Service')
    return [
      'clusterIPs',
      ...(at(spec, 'clusterIP') === 'None' ? [] : ['clusterIP']),
      ...(at(spec, 'ipFamilyPolicy') === 'SingleStack' ? ['ipFamilies', 'ipFamilyPolicy'] : []),
    ].map((field) => ['spec', field])
  if (object.kind !== 'Job' || at(spec, 'manualSelector') === true) return []
  const labels = ['controller-uid', 'job-name'].flatMap((key) => [key, `batch.kubernetes.io/${key}`])
  return [
    ['spec', 'selector'],
    ...labels.flatMap((key) => [
      ['metadata', 'labels', key],
      ['spec', 'template', 'metadata', 'labels', key],
    ]),
  ]
}

/** Drops each field that the kind's own defaults put back. */
function withoutDefaults(kind: Kind, manifest: JsonObject): JsonObject {
  const complete = decodeManifest(kind, manifest)
  const prune = (value: unknown, whole: (part: unknown) => JsonObject): unknown => {
    if (Array.isArray(value)) return value.map((item, i) => prune(item, (part) => whole(value.with(i, part))))
    if (!isObject(value)) return value
    let kept = value
    for (const key of Object.keys(value)) {
      if (alwaysShown.test(key)) continue
      const withPart = (part: unknown): JsonObject => whole(withAt(kept, [key], part))
      const isDefault = jsonEqual(decodeManifest(kind, withPart(undefined)), complete)
      kept = withAt(kept, [key], isDefault ? undefined : prune(value[key], withPart))
    }
    return kept
  }
  return complete ? { ...manifest, spec: prune(manifest['spec'], (spec) => ({ ...manifest, spec })) } : manifest
}

export function fileName(name: string, kind = ''): string {
  return `${name.replaceAll(/[^\w.-]/g, '-').slice(0, 48)}-${kind.toLowerCase()}.yaml`
}
