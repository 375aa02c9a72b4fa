// Serves the editor's query: facts about the shown file, which the page words. What is not known gets no fact.
import { at, listAt } from '../../apimachinery/json-value.ts'
import { DryRunServer } from '../../cluster/explain/dry-run-server.ts'
import type { AddOn, DocumentFacts, DraftFacts, DraftQuery, FieldFacts } from '../../contract/drafts.ts'
import { rejectedField } from '../problems/rejected-field.ts'
import { completionsAt } from './completions.ts'
import {
  type ClusterNow,
  type Draft,
  type DraftContext,
  firstLineOf,
  maxFileLength,
  openDrafts,
  targetKeyOf,
} from './draft-context.ts'
import { draftStatus } from './draft-status.ts'
import { placementFacts } from './placement-facts.ts'
import { referenceFacts } from './reference-facts.ts'
import { revertsOf } from './reverts.ts'
import { hasContent, linesOf, manifestsOf } from './sections.ts'
import { variableLines } from './variable-fields.ts'
import { addTargets } from './write-manifest.ts'

const none: DraftFacts = { documents: [], fields: [], places: {}, completions: [] }

export async function queryDrafts(query: DraftQuery, now: () => ClusterNow): Promise<DraftFacts> {
  const { files, completeAt, forApply, addTo } = query
  if (addTo) return { ...none, addTargets: addTargets(await openDrafts(query, now), addTo.uid) }
  if ((files[0]?.text.length ?? 0) > maxFileLength)
    return { ...none, documents: [{ line: 1, endLine: 1, targets: [], status: { type: 'too-large' } }] }
  // Hints describe the moment that the diagram shows. The status is about what Apply would act on.
  const context = await openDrafts(query, forApply ? now : () => ({ ...now(), objects: now().shown }))
  if (completeAt) return { ...none, completions: completionsAt(context, completeAt.line, completeAt.column) }
  const server = new DryRunServer(
    [...now().objects.values()].map(({ object }) => object),
    now().simulation,
  )
  const documents: DocumentFacts[] = []
  const fields: FieldFacts[] = []
  const reverts = new Set<string>()
  for (const section of context.sections) {
    const manifests = manifestsOf(section.text)
    const endLine = section.offset + section.lines.length
    const start = section.lines.findIndex(hasContent)
    // It keeps its lens, or the text would jump while a line is half typed.
    if (manifests.length === 0 && start >= 0)
      documents.push({ line: section.offset + start + 1, endLine, targets: [], status: { type: 'unknown' } })
    for (const manifest of manifests) {
      const status = await draftStatus(server, context, manifest.value, now())
      const draft = context.shownDrafts.find((one) => one.section === section && one.manifest === manifest)
      const targets = draft?.stored ? [targetKeyOf(draft.stored)] : []
      documents.push({
        line: section.offset + manifest.line,
        endLine,
        targets,
        status,
        ...(status.type === 'rejected' && {
          faultLine:
            section.offset + manifest.lineOf(status.field || rejectedField(status.message, manifest.value).field),
        }),
        addOn: draft && missingAddOn(context, draft),
      })
      if (draft && forApply && status.type !== 'same') for (const { name } of revertsOf(draft)) reverts.add(name)
      if (!draft || forApply) continue
      fields.push(
        ...replicaFacts(context, draft),
        ...referenceFacts(context, draft),
        ...placementFacts(context, draft, status),
      )
    }
  }
  if (forApply) return { ...none, documents, reverts: [...reverts] }
  const places = context.drafts
    .toReversed()
    .flatMap((draft) =>
      draft.stored ? [[draft.stored.metadata.uid, { file: draft.file, line: firstLineOf(draft) }]] : [],
    )
  return {
    ...none,
    documents,
    fields,
    places: Object.fromEntries(places),
    variables: context.shownDrafts.flatMap(variableLines),
  }
}

function replicaFacts(context: DraftContext, draft: Draft): FieldFacts[] {
  const { stored, kind, manifest } = draft
  if (!stored || !kind?.scale || at(manifest.value, 'spec', 'replicas') === undefined) return []
  const ready = Number(at(stored, 'status', 'readyReplicas') ?? 0)
  const count = kind.scale.replicas(stored)
  const extra = kind.scale.statusReplicas(stored) - count
  const hint = { type: 'replicas', count, ready, ...(extra > 0 && { extra }) } as const
  return [{ ...linesOf(draft, 'spec.replicas'), targets: context.podsOf(stored).map(targetKeyOf), hint }]
}

function missingAddOn(context: DraftContext, { kind, object }: Draft): AddOn | undefined {
  const lacks = (needed: string, name = ''): boolean =>
    context.stored({ kind: needed, namespace: '', name }).length === 0 &&
    !context.shownDrafts.some((draft) => draft.object.kind === needed)
  const spec = at(object, 'spec')
  switch (kind?.kind) {
    case 'Ingress': {
      const name =
        at(spec, 'ingressClassName') ?? object.metadata.annotations?.['kubernetes.io/ingress.class'] ?? 'traefik'
      return name === 'traefik' && lacks('IngressClass') ? 'ingress-controller' : undefined
    }
    case 'HorizontalPodAutoscaler': {
      const usesResources =
        kind.version === 'v1' || listAt(spec, 'metrics').some((one) => at(one, 'type') === 'Resource')
      return usesResources && lacks('APIService', 'v1beta1.metrics.k8s.io') ? 'metrics-server' : undefined
    }
    case 'PersistentVolumeClaim':
      return at(spec, 'storageClassName') === 'csi-disk' && lacks('StorageClass', 'csi-disk') ? 'csi-driver' : undefined
    default:
      return undefined
  }
}
