// Writes the text for Add, Edit YAML and Keep. The user applies it.
import { at, type JsonObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import { matchesSelector } from '../../apimachinery/label-selector.ts'
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import { printManifest } from '../../apimachinery/yaml-printer.ts'
import type { Pod } from '../../apis/core/types.ts'
import { listeningSockets } from '../../cluster/explain/machine-evidence.ts'
import type { AddableKind, ManifestRequest, WrittenManifest } from '../../contract/drafts.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { kindOf, podLabelsOf, referencesOf } from '../references/references-of.ts'
import { templatePaths } from '../references/table.ts'
import { type ClusterNow, type Draft, type DraftContext, openDrafts } from './draft-context.ts'
import { editableManifest, fileName } from './editable-manifest.ts'
import { insertField } from './insert-field.ts'
import { replaceField } from './replace-field.ts'
import { revertsOf } from './reverts.ts'
import { setField } from './set-field.ts'
import { type Fit, freeName, templates } from './templates.ts'

type AddRequest = Extract<ManifestRequest, { type: 'add' }>

/** The kinds whose pod template can change. */
const editable = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|CronJob)$/

/** Undefined if the object to edit no longer exists. */
export async function writeManifest(
  request: ManifestRequest,
  now: () => ClusterNow,
): Promise<WrittenManifest | undefined> {
  if (request.type === 'add') return add(await openDrafts(request, now), request, now().simulation)
  if (request.type === 'keep') return keepChanges(await openDrafts(request, now))
  if (request.type === 'set') return setField(await openDrafts(request, now), request)
  const object = now().objects.get(request.uid)?.object
  if (!object) return undefined
  const text = printManifest(await editableManifest(object))
  return { name: fileName(object.metadata.name, object.kind), text, original: text, line: 1 }
}

function keepChanges({ sections, shownDrafts }: DraftContext): WrittenManifest | undefined {
  const skipped: string[] = []
  const texts = sections.map((section) =>
    shownDrafts
      .filter((draft) => draft.section === section)
      .flatMap(revertsOf)
      // From the end, so that removing an item does not shift the others.
      .reduceRight((text, { name, path, value }) => {
        const replaced = replaceField(text, path, value)
        if (replaced === undefined) skipped.unshift(name)
        return replaced ?? text
      }, section.text),
  )
  return shownDrafts[0] && { file: shownDrafts[0].file, name: '', text: texts.join(''), line: 1, skipped }
}

export function addTargets(context: DraftContext, uid: string | undefined): Partial<Record<AddableKind, string>> {
  const selected = rootOf(context, uid)
  const kinds = Object.keys(templates) as AddableKind[]
  return Object.fromEntries(kinds.map((kind) => [kind, workloadFor(context, kind, selected)?.metadata.name]))
}

function rootOf({ known }: DraftContext, uid = ''): KubeObject | undefined {
  return known.get(known.get(uid)?.root ?? '')?.object
}

async function add(
  context: DraftContext,
  { kind, uid, comment, files }: AddRequest,
  simulation: Simulation,
): Promise<WrittenManifest> {
  const template = templates[kind]
  const selected = rootOf(context, uid)
  const found = workloadFor(context, kind, selected)
  const stored = found && context.storedOf(found)
  const draft = context.drafts.find(
    (one) => (one.object === found || (stored && one.stored === stored)) && isBlockDocument(one),
  )
  const namespace =
    found?.metadata.namespace ?? (selected?.kind === 'Namespace' ? selected.metadata.name : context.namespace)
  const print = (one: JsonObject): string =>
    printManifest(
      namespace === context.namespace || kind === 'Namespace' ? one : withAt(one, ['metadata', 'namespace'], namespace),
    )
  const base: Fit = {
    name: '',
    workload: draft?.object ?? found,
    service: found && serviceOf(context, found, selected),
    listeningPort: stored && listeningPort(simulation, context.podsOf(stored)),
    list: (listed) => context.stored({ kind: listed, namespace: '' }),
  }
  // With nothing to be about, it brings a Deployment of its own.
  const brought = template.needs && !found ? instantiate(context, 'Deployment', namespace, base) : []
  const workload = base.workload ?? (brought[0] as KubeObject | undefined)
  const missing = workload && missingTarget(context, kind, workload)
  const objects = missing
    ? template.objects({ ...base, ...missing })
    : instantiate(context, kind, namespace, { ...base, workload })
  const name = stringAt(objects[0], 'metadata', 'name')

  const specPath = [...(templatePaths.get(workload?.kind ?? '') ?? []), 'spec']
  const uses = (found && !missing && template.uses?.(name, at(workload, ...specPath))) || []
  const source =
    draft?.section.lines.join('\n') ??
    (workload && uses.length > 0 ? printManifest(await editableManifest(workload)) : '')
  const edited =
    uses.reduce<string | undefined>(
      (text, [path, value]) => text && insertField(text, [...specPath, ...path], value),
      source,
    ) ?? source
  const lines = files.find(({ id }) => id === draft?.file)?.text.split(/\r?\n/) ?? []
  const before = draft ? lines.toSpliced(draft.section.offset, draft.section.lines.length, edited).join('\n') : edited
  const head = before && `${before}${before.endsWith('\n') ? '' : '\n'}${/\n---\s*$/.test(before) ? '' : '---\n'}`
  return {
    file: draft?.file,
    name: fileName(name, kind),
    text: `${head}${comment.replaceAll(/^/gm, '# ')}\n${[...objects, ...brought].map(print).join('---\n')}`,
    original: !draft && stored && source ? source : undefined,
    line: head.split('\n').length,
    editedWorkload: edited === source ? undefined : `${workload?.kind} ${workload?.metadata.name}`,
  }
}

/** The first object of this kind that a workload needs, and that is neither in the cluster nor in an open file. */
function missingTarget(
  context: DraftContext,
  kind: AddableKind,
  workload: KubeObject,
): Pick<Fit, 'name' | 'keys'> | undefined {
  if (!/^(ConfigMap|Secret|PersistentVolumeClaim)$/.test(kind) || !templatePaths.has(kindOf(workload))) return undefined
  const references = referencesOf(workload).filter((one) => one.kind === kind && !one.isPrefix)
  const name = references.find((one) => !one.isOptional && context.find(one).length === 0)?.name
  if (!name) return undefined
  return { name, keys: references.flatMap((one) => (one.name === name ? one.keys.map(({ key }) => key) : [])) }
}

function instantiate(context: DraftContext, kind: AddableKind, namespace: string, fit: Fit): JsonObject[] {
  const template = templates[kind]
  const isTaken = (name: string): boolean =>
    template
      .objects({ ...fit, name })
      .some(
        (one) => context.find({ kind: kindOf(one), namespace: kind === 'Namespace' ? '' : namespace, name }).length > 0,
      )
  // A Service's name is a DNS label.
  const base = template.name ?? (fit.workload?.metadata.name ?? '').replaceAll('.', '-').slice(0, 58).replace(/-+$/, '')
  return template.objects({ ...fit, name: freeName(base, isTaken) })
}

/** The selected workload, or the one behind the selection. A template that needs one falls back on the shown file and the cluster. */
function workloadFor(
  context: DraftContext,
  kind: AddableKind,
  selected: KubeObject | undefined,
): KubeObject | undefined {
  const template = templates[kind]
  const { needs } = template
  if (!needs && !template.uses) return undefined
  const near = selected ? [selected, ...referencesOf(selected).flatMap((one) => context.find(one))] : []
  const isNamespace = selected?.kind === 'Namespace'
  const others = [
    ...(isNamespace ? [] : context.shownDrafts.map(({ object }) => object)),
    ...context.stored({ kind: 'Pod', namespace: isNamespace ? selected.metadata.name : context.namespace }),
  ]
  const lacking = (selected ? near : others).find((one) => !controllerOf(one) && missingTarget(context, kind, one))
  if (lacking) return lacking
  return [...near, ...(needs ? others : [])].find(
    (one) =>
      (needs ?? editable).test(kindOf(one)) &&
      !controllerOf(one) &&
      (!needs || Object.keys(podLabelsOf(one) ?? {}).length > 0),
  )
}

function serviceOf(
  context: DraftContext,
  workload: KubeObject,
  selected: KubeObject | undefined,
): KubeObject | undefined {
  const services = context
    .find({ kind: 'Service', namespace: workload.metadata.namespace ?? '' })
    .filter((one) => listAt(one, 'spec', 'ports').length > 0)
  return (
    services.find((one) => selected && context.storedOf(one) === selected) ??
    services.find((one) => referencesOf(one).some(({ selector }) => matchesSelector(selector, podLabelsOf(workload))))
  )
}

function listeningPort(simulation: Simulation, pods: readonly Pod[]): number | undefined {
  return pods.flatMap(({ spec, status }) => {
    const machine = spec.hostNetwork ? undefined : simulation.machine(spec.nodeName ?? '')
    return machine
      ? listeningSockets(machine).filter(
          ({ namespace, bind }) => namespace === status?.podIP && !bind.startsWith('127.'),
        )
      : []
  })[0]?.port
}

/** Not JSON, to which no YAML can be appended, nor the item of a List. */
function isBlockDocument({ section, manifest }: Draft): boolean {
  return /^["'\w]/.test(section.lines[manifest.line - 1] ?? '')
}
