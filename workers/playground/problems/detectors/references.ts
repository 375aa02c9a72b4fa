// What a pod template needs and the cluster lacks. It is read from the template, so it is found before any pod gets that far.
import { stringAt } from '../../../apimachinery/json-value.ts'
import type { KubeObject } from '../../../apimachinery/object.ts'
import type { ConfigMap, Pod, PodSpec } from '../../../apis/core/types.ts'
import type { ObjectKey } from '../../../contract/problems.ts'
import { type App, containersOf } from '../apps.ts'
import { code, codeList, describeCommand, type Finding, keyFor, keyText, sentence } from '../finding.ts'
import { koreanKind, missingObject, nearest } from '../missing-object.ts'
import { objectStandIn } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

/** `field` is relative to the pod's spec. */
type Reference = { readonly kind: string; readonly name: string; readonly field: string; readonly key?: string }
type Use = Reference & { readonly app: App; readonly target: ObjectKey }

/** The object may come later in the same file. */
const graceMs = 3000
/** A Job or an operator may be about to create a Secret. */
const generatorMs = 90_000

export function* referenceProblems(survey: Survey): Iterable<Finding> {
  const uses = survey.apps
    .filter((app) => app.isWanted && survey.ageMs(app.object) >= graceMs)
    .flatMap((app) =>
      referencesOf(app.spec).map((reference): Use => {
        const namespace = reference.kind.endsWith('Class') ? '' : app.namespace
        return { ...reference, app, target: { kind: reference.kind, namespace, name: reference.name } }
      }),
    )
  for (const use of uses) {
    const { app, target, key } = use
    const object = survey.get<ConfigMap>(target.kind, target.namespace, target.name)
    const keys = object ? Object.keys({ ...object.data, ...object.binaryData }) : []
    if (object ? key === undefined || keys.includes(key) : isExpected(survey, use)) continue
    const base = {
      object: keyFor(app.object),
      field: `${app.specField}.${use.field}`,
      evidence: `${app.specField}.${use.field}: ${object ? key : target.name}`,
      apps: [app],
      pods: app.pods.filter((pod) => isBlockedBy(target.kind, pod)),
    }
    if (object && key !== undefined) {
      yield { ...base, ...missingKey(target, key, keys), command: describeCommand(object) }
      continue
    }
    const wanted = uses.flatMap(
      (one) => (one.name === target.name && keyText(one.target) === keyText(target) && one.key) || [],
    )
    yield {
      ...base,
      ...missingObject(survey, target),
      needs: { keys: [...new Set(wanted)] },
      standIn: objectStandIn(target, wanted),
    }
  }
}

function missingKey(
  target: ObjectKey,
  key: string,
  keys: readonly string[],
): Pick<Finding, 'cause' | 'subject' | 'title' | 'advice'> {
  const similar = nearest(key, keys)
  const listed = similar ? code(similar) : codeList(keys)
  return {
    cause: 'missing-key',
    subject: `${keyText(target)} ${key}`,
    title: sentence(
      `The ${target.kind} ${code(target.name)} has no key ${code(key)}.`,
      `${koreanKind(target.kind)} ${code(target.name)}에 ${code(key)} 키가 없습니다.`,
    ),
    advice: keys.length > 0 ? sentence(`It has ${listed}.`, `있는 키: ${listed}.`) : undefined,
  }
}

/** Whether something is about to create the object, or its document was rejected, which is then the cause. */
function isExpected(survey: Survey, { app, target }: Use): boolean {
  if (survey.rejected.has(keyText(target))) {
    for (const pod of app.pods) if (isBlockedBy(target.kind, pod)) survey.explained.add(pod)
    return true
  }
  return target.kind === 'Secret' && isSecretExpected(survey, app.object, target)
}

/** Whether a Job or cert-manager may still create the Secret that `user` refers to. */
export function isSecretExpected(survey: Survey, user: KubeObject, { namespace, name }: ObjectKey): boolean {
  if (survey.ageMs(user) > generatorMs) return false
  const isJobRunning = survey.apps.some(
    (one) => one.object !== user && one.object.kind === 'Job' && one.isWanted && one.namespace === namespace,
  )
  return (
    isJobRunning ||
    survey.context.list('Certificate', namespace).some((one) => stringAt(one, 'spec', 'secretName') === name)
  )
}

/** A missing claim keeps a pod from a node. Missing configuration keeps it from starting there. */
function isBlockedBy(kind: string, { spec, status }: Pod): boolean {
  if (kind === 'PersistentVolumeClaim') return !spec.nodeName
  const reasons = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
    ({ state }) => state?.waiting?.reason,
  )
  const isCreating = reasons.every((reason) => reason === 'ContainerCreating' || reason === 'PodInitializing')
  return Boolean(spec.nodeName) && (isCreating || reasons.includes('CreateContainerConfigError'))
}

type Source = {
  readonly optional?: boolean | undefined
  readonly key?: string | undefined
  readonly items?: readonly { readonly key: string }[] | undefined
}

function referencesOf(spec: PodSpec): Reference[] {
  const references: Reference[] = []
  const add = (kind: string, name: string | undefined, field: string, source: Source = {}): void => {
    if (!name || source.optional) return
    if (source.key !== undefined) references.push({ kind, name, field, key: source.key })
    else if (!source.items?.length) references.push({ kind, name, field })
    for (const [index, { key }] of source.items?.entries() ?? [])
      references.push({ kind, name, field: `${field}.items[${index}]`, key })
  }
  // The controller manager creates `default` in every namespace.
  if (spec.serviceAccountName !== 'default') add('ServiceAccount', spec.serviceAccountName, 'serviceAccountName')
  add('PriorityClass', spec.priorityClassName, 'priorityClassName')
  add('RuntimeClass', spec.runtimeClassName, 'runtimeClassName')
  const containers = containersOf(spec)
  for (const { container, field } of containers) {
    for (const [index, { valueFrom: { configMapKeyRef, secretKeyRef } = {} }] of container.env?.entries() ?? []) {
      add('ConfigMap', configMapKeyRef?.name, `${field}.env[${index}].valueFrom.configMapKeyRef`, configMapKeyRef)
      add('Secret', secretKeyRef?.name, `${field}.env[${index}].valueFrom.secretKeyRef`, secretKeyRef)
    }
    for (const [index, { configMapRef, secretRef }] of container.envFrom?.entries() ?? []) {
      add('ConfigMap', configMapRef?.name, `${field}.envFrom[${index}].configMapRef`, configMapRef)
      add('Secret', secretRef?.name, `${field}.envFrom[${index}].secretRef`, secretRef)
    }
  }
  for (const [index, volume] of spec.volumes?.entries() ?? []) {
    const field = `volumes[${index}]`
    add('PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName, `${field}.persistentVolumeClaim.claimName`)
    // The kubelet does not set up a volume that no container mounts.
    if (!containers.some(({ container }) => container.volumeMounts?.some(({ name }) => name === volume.name))) continue
    add('ConfigMap', volume.configMap?.name, `${field}.configMap`, volume.configMap)
    add('Secret', volume.secret?.secretName, `${field}.secret`, volume.secret)
    for (const [at, { configMap, secret }] of volume.projected?.sources?.entries() ?? []) {
      if (configMap?.name !== 'kube-root-ca.crt')
        add('ConfigMap', configMap?.name, `${field}.projected.sources[${at}].configMap`, configMap)
      add('Secret', secret?.name, `${field}.projected.sources[${at}].secret`, secret)
    }
  }
  return references
}
