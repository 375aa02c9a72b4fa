// Documents that an apply could not store. A rejection lasts until its file is applied again, the object is accepted,
// or the object or its namespace is deleted.

import { csvField } from '#common/lesson/shell-quote.ts'
import { hasUnquotedColon } from '#common/recording/unquoted-colon.ts'
import { stringAt } from '#workers/apimachinery/json-value.ts'
import { parseNotSupported } from '#workers/apimachinery/not-supported.ts'
import { parseApiVersion } from '#workers/apimachinery/object.ts'
import type { CustomResourceDefinition } from '#workers/apis/apiextensions/types.ts'
import { frozenField } from '#workers/apis/core/pod/frozen-field.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { kinds } from '#workers/apis/kinds.ts'
import type { ManifestDocument } from '#workers/clients/kubectl/resource/manifest-reader.ts'
import type { ObjectKey } from '#workers/contract/problems.ts'
import { nearest } from '#workers/lib/similar-names.ts'
import type { ManifestReport, Rejection } from '#workers/protocols/manifest-report.ts'
import { defaultLimitAdvice } from '../causes/admission.ts'
import { effectText } from '../causes/effect-text.ts'
import { because, type Diagnosis } from '../causes/table.ts'
import { defaultLimitIn } from '../default-limit.ts'
import { webhookConfiguration } from '../failure-basis.ts'
import { type Finding, keyText } from '../finding.ts'
import { documentKey, documentsOf, isDeletedSince, isOpenable, sameInputMs, withSyntaxLine } from '../manifest-lines.ts'
import { missingObject } from '../missing-object.ts'
import { hasRejectedField, rejectedField } from '../rejected-field.ts'
import { definitionName, definitionStandIn, objectStandIn, quote } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

type Cause = Diagnosis & Partial<Finding>

/** What must exist before a pod is admitted. */
const admittedReferences = [
  { kind: 'ServiceAccount', field: 'spec.serviceAccountName', pattern: /serviceaccount "([^"]+)" not found/ },
  { kind: 'PriorityClass', field: 'spec.priorityClassName', pattern: /no PriorityClass with name (\S+)/ },
  { kind: 'RuntimeClass', field: 'spec.runtimeClassName', pattern: /RuntimeClass "([^"]+)" not found/ },
]

export function* rejectionProblems(survey: Survey): Iterable<Finding> {
  const reports = [...survey.context.viewState.manifests.values()]
  for (const [index, report] of reports.entries())
    for (const reported of report.rejections) {
      const document = documentFor(report, reported)
      const rejection = document ? reported : withSyntaxLine(report, reported)
      const object = document ? documentKey(document, report.namespace) : guessedKey(report, rejection)
      if (document && isSuperseded(survey, object, report, reports.slice(index + 1))) continue
      if (survey.duplicated.has(keyText(object)) || isDeletedSince(survey.context, object, report)) continue
      const cause = document ? causeOf(survey, report, rejection, document, object) : unreadable(report, rejection)
      const line = document && cause.field ? document.lineOf(cause.field) : (rejection.faultLine ?? document?.line)
      if (isCorrected(survey, object, document ? cause.field : '', report)) continue
      survey.rejected.add(keyText(object))
      yield {
        object,
        evidence: reasonIn(rejection.message),
        command: `${applyCommand(report)} --dry-run=server`,
        ...(line !== undefined && isOpenable(report) && { source: { file: report.file, line } }),
        ...(cause.cause !== 'rejected' &&
          document && {
            effects: [{ object, text: effectText.notApplied(`${object.kind}/${object.name}`) }],
          }),
        ...cause,
      }
    }
}

/** The error of a rejected update quotes the whole patch or object before it gives the reason. */
function reasonIn(message: string): string {
  const reason = /(no matches for kind |strict decoding error: |json: cannot unmarshal ).*/.exec(message)?.[0]
  return reason ?? message.replace(/^.*error when applying patch:.*error when patching "[^"]*": /s, '')
}

/** kubectl rejects `-n` if a document names another namespace. */
function applyCommand(report: ManifestReport): string {
  const { file, namespace, isKustomization } = report
  const hasOthers = documentsOf(report).some((one) => documentKey(one, namespace).namespace !== namespace)
  const source = isKustomization ? `-k ${quote(file)}` : `-f ${file === 'STDIN' ? '-' : quote(csvField(file))}`
  return `kubectl apply ${source}${hasOthers ? '' : ` -n ${quote(namespace)}`}`
}

/** kubectl's errors name the object, but not its place in the file. */
function documentFor(report: ManifestReport, rejection: Rejection): ManifestDocument | undefined {
  const { line, message, position } = rejection
  if (message.startsWith('error: error parsing')) return undefined
  const documents = documentsOf(report)
  if (position !== undefined) return documents[position]
  if (line !== undefined) return documents.find((document) => document.line === line)
  const [, namespace] = /namespaces "([^"]+)" not found/.exec(message) ?? []
  if (namespace) {
    // This error names only the namespace, once for each of its documents.
    const nth = report.rejections.filter((one) => one.message === message).indexOf(rejection)
    const inside = documents.filter((document) => documentKey(document, report.namespace).namespace === namespace)
    return inside[nth] ?? inside[0]
  }
  const named = documents.filter(({ value }) => message.includes(`"${stringAt(value, 'metadata', 'name')}"`))
  const isOfKind = ({ value }: ManifestDocument): boolean =>
    new RegExp(`\\b${stringAt(value, 'kind').replace(/\W/g, '')}\\b`).test(message)
  // A decoding error names only the kind, and perhaps the field.
  const ofKind = documents.filter(isOfKind)
  return named.find(isOfKind) ?? named[0] ?? ofKind.find(({ value }) => hasRejectedField(message, value)) ?? ofKind[0]
}

function isSuperseded(
  survey: Survey,
  key: ObjectKey,
  report: ManifestReport,
  later: readonly ManifestReport[],
): boolean {
  const object = survey.get(key.kind, key.namespace, key.name) ?? survey.get(key.kind, '', key.name)
  // Timestamps have whole seconds.
  if (object && survey.ageMs(object) < survey.context.atMs - report.atMs) return true
  return later.some(
    (one) =>
      buildsFile(one, report.file) ||
      (one.text.includes(key.name) &&
        documentsOf(one).some((document) => keyText(documentKey(document, one.namespace)) === keyText(key))),
  )
}

/** Whether the file is the `kustomization.yaml` of the directory that was applied. */
function buildsFile({ isKustomization = false, file: directory }: ManifestReport, file: string): boolean {
  const prefix = directory.replace(/\/?$/, '/').replace(/^\.?\/$/, '')
  return isKustomization && file.startsWith(prefix) && /^kustomization\.ya?ml$/.test(file.slice(prefix.length))
}

/**
 * Whether the user has since written the object that was meant, from whichever file. Its key differs in `field`, if the fault
 * was there. `field` is '' for an unreadable document.
 */
function isCorrected(survey: Survey, key: ObjectKey, field: string | undefined, report: ManifestReport): boolean {
  if (field === undefined || !['', 'kind', 'metadata.name', 'metadata.namespace'].includes(field)) return false
  return [...survey.context.viewState.objects.values()].some(
    ({ edit, object: { kind, metadata } }) =>
      edit !== undefined &&
      edit.atMs > report.atMs + sameInputMs &&
      (field === '' || !edit.before) &&
      (field === 'kind' ? nearest(key.kind, [kind ?? '']) : kind === key.kind) &&
      (field === 'metadata.name' || metadata.name === key.name) &&
      (field === 'metadata.namespace' || (metadata.namespace ?? key.namespace) === key.namespace),
  )
}

/** What an unreadable document seems to be, so that what depends on it is not blamed. */
function guessedKey({ file, text, namespace }: ManifestReport, rejection: Rejection): ObjectKey {
  const lines = text.split('\n')
  const at = Math.min(lines.length, rejection.faultLine ?? 0)
  const start = lines.findLastIndex((line, index) => index < at && line.startsWith('---')) + 1
  const [document = ''] = lines.slice(start).join('\n').split(/^---/m)
  const value = (pattern: RegExp): string | undefined => (at > 0 ? pattern.exec(document)?.[1] : undefined)
  const [kind, name] = [value(/^kind: *"?(\w+)/m), value(/^ {1,4}name: *"?([\w.-]+)/m)]
  if (!kind || !name) return { kind: 'File', namespace: '', name: file }
  return { kind, namespace: value(/^ {1,4}namespace: *"?([\w-]+)/m) ?? namespace, name }
}

function unreadable({ file, text }: ManifestReport, { message, line, faultLine }: Rejection): Cause {
  const isColon =
    message.includes('mapping values are not allowed') && hasUnquotedColon(text.split('\n')[(faultLine ?? 1) - 1] ?? '')
  const isIndentation =
    /mapping values are not allowed|did not find expected (key|'-')|entries are not allowed|indentation/.test(message)
  const fault = message.includes('exceeds the limit')
    ? 'limit'
    : isColon
      ? 'colon'
      : isIndentation
        ? 'indentation'
        : message.includes('yaml: line')
          ? 'syntax'
          : 'other'
  return {
    ...because('unreadable', { file, line: faultLine, fault }),
    subject: `${file} ${line ?? message}`,
  }
}

function causeOf(
  survey: Survey,
  report: ManifestReport,
  { message }: Rejection,
  document: ManifestDocument,
  object: ObjectKey,
): Cause {
  const thenApply = (command: string | undefined): string | undefined =>
    report.file === 'STDIN' ? command : [command, applyCommand(report)].filter(Boolean).join(' && ')
  const tooEarly = (kind: string, name: string): Cause => ({
    ...because('applied-too-early', { kind, name }),
    subject: name,
  })
  if (object.kind === 'Kustomization' ? !object.name : /(^|\/)kustomization\.ya?ml$/.test(report.file))
    return {
      ...because('kustomization', { file: report.file }),
      effects: [],
    }
  const [, namespace] = /namespaces "([^"]+)" not found/.exec(message) ?? []
  if (namespace) {
    if (survey.get('Namespace', '', namespace)) return tooEarly('Namespace', namespace)
    const missing = { kind: 'Namespace', namespace: '', name: namespace }
    return {
      ...missingObject(survey, missing),
      field: 'metadata.namespace',
      standIn: thenApply(objectStandIn(missing)),
    }
  }
  for (const { kind, field, pattern } of object.kind === 'Pod' ? admittedReferences : []) {
    const name = pattern.exec(message)?.[1]
    if (!name) continue
    const missing = { kind, namespace: kind === 'ServiceAccount' ? object.namespace : '', name }
    if (survey.get(kind, missing.namespace, name)) return { ...tooEarly(kind, name), missing }
    return { ...missingObject(survey, missing), field, standIn: thenApply(objectStandIn(missing)) }
  }
  if (message.includes('no matches for kind')) {
    const { group, version } = parseApiVersion(stringAt(document.value, 'apiVersion'))
    const definition = survey.context
      .list<CustomResourceDefinition>('CustomResourceDefinition')
      .find(({ spec }) => spec.group === group && spec.names.kind === object.kind)
    const served = definition?.spec.versions.filter((one) => one.served).map(({ name }) => name) ?? []
    if (definition && served.includes(version)) return tooEarly('CustomResourceDefinition', definition.metadata.name)
    return unknownKind(group, version, object.kind, served, thenApply)
  }
  const pod = object.kind === 'Pod' ? survey.get<Pod>('Pod', object.namespace, object.name) : undefined
  const frozen = pod && frozenField(message, pod.spec)
  const { fault, field } = frozen
    ? { fault: 'immutable' as const, field: frozen }
    : rejectedField(message, document.value)
  const webhook = /failed calling webhook "([^"]+)"/.exec(message)?.[1]
  const isSimulated = parseNotSupported(message) ?? (webhook && webhookConfiguration(survey, webhook)?.isStandIn)
  const defaultLimit = object.kind === 'Pod' && defaultLimitIn(survey, object.namespace, message)
  const name = [object.kind, object.name].filter(Boolean).join('/') || report.file
  return {
    ...because('rejected', { object: name, fault: isSimulated ? 'simulated' : fault, field }),
    ...(defaultLimit && { advice: defaultLimitAdvice(defaultLimit) }),
    field,
    ...(!(object.kind && object.name) && { subject: `${report.file} ${document.line}` }),
  }
}

function unknownKind(
  group: string,
  version: string,
  kind: string,
  customVersions: readonly string[],
  thenApply: (command: string) => string | undefined,
): Cause {
  const apiVersion = group ? `${group}/${version}` : version
  const isBuiltInGroup = !group.includes('.') || kinds.some((one) => one.group === group)
  const builtIn = isBuiltInGroup ? kinds.filter((one) => one.kind === kind) : []
  const current = [
    ...builtIn.map((one) => (one.group ? `${one.group}/${one.version}` : one.version)),
    ...customVersions.map((name) => `${group}/${name}`),
  ]
  const subject = `${group}/${version} ${kind}`
  if (current.length > 0)
    return {
      ...because('api-version', { kind, apiVersion, served: current }),
      subject,
      field: 'apiVersion',
      command: `kubectl explain ${quote(kind.toLowerCase())}`,
    }
  if (isBuiltInGroup) {
    const similar = nearest(
      kind,
      kinds.map((one) => one.kind),
    )
    return {
      ...because('unknown-kind', { kind, apiVersion, similar }),
      subject,
      field: 'kind',
      command: 'kubectl api-resources',
    }
  }
  return {
    ...because('missing-definition', { kind }),
    field: 'kind',
    missing: { kind: 'CustomResourceDefinition', namespace: '', name: definitionName(group, kind) },
    command: `kubectl api-resources --api-group=${quote(group)}`,
    standIn: thenApply(definitionStandIn(group, version, kind)),
  }
}
