// Documents that an apply could not store. A rejection lasts until its file is applied again or the object is accepted.
import { stringAt } from '../../../apimachinery/json-value.ts'
import { parseApiVersion } from '../../../apimachinery/object.ts'
import type { CustomResourceDefinition } from '../../../apis/apiextensions/types.ts'
import { kinds } from '../../../apis/kinds.ts'
import type { ManifestDocument } from '../../../clients/kubectl/resource/manifest-reader.ts'
import type { ObjectKey } from '../../../contract/problems.ts'
import type { ManifestReport, Rejection } from '../../../protocols/manifest-report.ts'
import { code, codeList, type Finding, keyText, sentence } from '../finding.ts'
import { documentKey, documentsOf } from '../manifest-lines.ts'
import { missingObject, nearest } from '../missing-object.ts'
import { definitionName, definitionStandIn, objectStandIn, quote } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

type Cause = Pick<Finding, 'cause' | 'title'> & Partial<Finding>

export function* rejectionProblems(survey: Survey): Iterable<Finding> {
  const reports = [...survey.context.viewState.manifests.values()]
  for (const [index, report] of reports.entries())
    for (const rejection of report.rejections) {
      const document = documentFor(report, rejection)
      const object = document ? documentKey(document, report.namespace) : guessedKey(report, rejection)
      if (document && isSuperseded(survey, object, report, reports.slice(index + 1))) continue
      survey.rejected.add(keyText(object))
      const cause = document ? causeOf(survey, report, rejection, document, object) : unreadable(report, rejection)
      const line = document && cause.field ? document.lineOf(cause.field) : (rejection.faultLine ?? document?.line)
      const name = code(`${object.kind}/${object.name}`)
      yield {
        object,
        evidence: reasonIn(rejection.message),
        command: `${applyCommand(report)} --dry-run=server`,
        ...(line !== undefined && report.file !== 'STDIN' && { source: { file: report.file, line } }),
        ...(cause.cause !== 'rejected' &&
          document && {
            effects: [{ object, text: sentence(`${name} was not created.`, `${name}이(가) 생성되지 않았습니다.`) }],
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

function applyCommand({ file, namespace }: ManifestReport): string {
  return `kubectl apply -f ${file === 'STDIN' ? '-' : quote(file)}${namespace === 'default' ? '' : ` -n ${quote(namespace)}`}`
}

/** kubectl's errors name the object, but not its place in the file. */
function documentFor(report: ManifestReport, rejection: Rejection): ManifestDocument | undefined {
  const { line, message } = rejection
  const documents = documentsOf(report)
  if (line !== undefined) return documents.find((document) => document.line === line)
  const [, namespace] = /namespaces "([^"]+)" not found/.exec(message) ?? []
  if (namespace) {
    // This error names only the namespace, once for each of its documents.
    const position = report.rejections.filter((one) => one.message === message).indexOf(rejection)
    const inside = documents.filter((document) => documentKey(document, report.namespace).namespace === namespace)
    return inside[position] ?? inside[0]
  }
  if (message.startsWith('error: error parsing')) return undefined
  const named = documents.filter(({ value }) => message.includes(`"${stringAt(value, 'metadata', 'name')}"`))
  const isOfKind = ({ value }: ManifestDocument): boolean =>
    new RegExp(`\\b${stringAt(value, 'kind').replace(/\W/g, '')}\\b`).test(message)
  return named.find(isOfKind) ?? named[0] ?? documents.find(isOfKind)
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
      one.text.includes(key.name) &&
      documentsOf(one).some((document) => keyText(documentKey(document, one.namespace)) === keyText(key)),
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

function unreadable({ file }: ManifestReport, { message, line }: Rejection): Cause {
  return {
    cause: 'unreadable',
    subject: `${file} ${line ?? message}`,
    title: sentence(`A document of ${code(file)} cannot be read.`, `${code(file)}의 문서를 읽을 수 없습니다.`),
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
    cause: 'applied-too-early',
    subject: name,
    title: sentence(
      `Documents were applied before the ${kind} ${code(name)} existed.`,
      `${kind} ${code(name)}이(가) 생기기 전에 문서가 적용되었습니다.`,
    ),
    advice: sentence(
      'Apply the file again, and put that document first.',
      '파일을 다시 적용하고, 그 문서를 맨 앞에 두세요.',
    ),
  })
  if (object.kind === 'Kustomization' ? !object.name : /(^|\/)kustomization\.ya?ml$/.test(report.file))
    return {
      cause: 'kustomization',
      title: sentence(
        `${code(report.file)} is a kustomization, not an object.`,
        `${code(report.file)}은(는) 오브젝트가 아니라 kustomization입니다.`,
      ),
      advice: sentence('Apply its directory with `kubectl apply -k`.', '`kubectl apply -k`로 디렉터리를 적용하세요.'),
      effects: [],
    }
  if (object.kind === '' || object.name === '')
    return {
      cause: 'rejected',
      subject: `${report.file} ${document.line}`,
      title: sentence(
        `A document of ${code(report.file)} has no ${code(object.kind ? 'metadata.name' : 'kind')}.`,
        `${code(report.file)}의 문서에 ${code(object.kind ? 'metadata.name' : 'kind')}이(가) 없습니다.`,
      ),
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
  if (message.includes('no matches for kind')) {
    const { group, version } = parseApiVersion(stringAt(document.value, 'apiVersion'))
    const definition = survey.context
      .list<CustomResourceDefinition>('CustomResourceDefinition')
      .find(({ spec }) => spec.group === group && spec.names.kind === object.kind)
    const served = definition?.spec.versions.filter((one) => one.served).map(({ name }) => name) ?? []
    if (definition && served.includes(version)) return tooEarly('CustomResourceDefinition', definition.metadata.name)
    return unknownKind(group, version, object.kind, served, thenApply)
  }
  const name = code(`${object.kind}/${object.name}`)
  return {
    cause: 'rejected',
    title: sentence(`${name} was rejected.`, `${name}이(가) 거부되었습니다.`),
    advice: adviceFor(message),
  }
}

function unknownKind(
  group: string,
  version: string,
  kind: string,
  customVersions: readonly string[],
  thenApply: (command: string) => string | undefined,
): Cause {
  const apiVersion = code(group ? `${group}/${version}` : version)
  const isBuiltInGroup = !group.includes('.') || kinds.some((one) => one.group === group)
  const builtIn = isBuiltInGroup ? kinds.filter((one) => one.kind === kind) : []
  const current = [
    ...builtIn.map((one) => (one.group ? `${one.group}/${one.version}` : one.version)),
    ...customVersions.map((name) => `${group}/${name}`),
  ]
  const subject = `${group}/${version} ${kind}`
  if (current.length > 0)
    return {
      cause: 'api-version',
      subject,
      field: 'apiVersion',
      title: sentence(
        `This cluster does not serve ${kind} in ${apiVersion}.`,
        `이 클러스터는 ${apiVersion}의 ${kind}을(를) 제공하지 않습니다.`,
      ),
      advice: sentence(
        `Use ${codeList(current)}. Its fields may differ.`,
        `${codeList(current)}을(를) 쓰세요. 필드가 다를 수 있습니다.`,
      ),
      command: `kubectl explain ${quote(kind.toLowerCase())}`,
    }
  if (isBuiltInGroup) {
    const similar = nearest(
      kind,
      kinds.map((one) => one.kind),
    )
    return {
      cause: 'unknown-kind',
      subject,
      field: 'kind',
      title: sentence(
        `There is no kind ${code(kind)} in ${apiVersion}.`,
        `${apiVersion}에는 ${code(kind)} 종류가 없습니다.`,
      ),
      advice: similar
        ? sentence(`Did you mean ${code(similar)}?`, `비슷한 종류로 ${code(similar)}이(가) 있습니다.`)
        : undefined,
      command: 'kubectl api-resources',
    }
  }
  return {
    cause: 'missing-definition',
    field: 'kind',
    missing: { kind: 'CustomResourceDefinition', namespace: '', name: definitionName(group, kind) },
    title: sentence(
      `No CustomResourceDefinition defines ${code(kind)}.`,
      `${code(kind)}을(를) 정의하는 커스텀리소스데피니션이 없습니다.`,
    ),
    command: `kubectl api-resources --api-group=${quote(group)}`,
    standIn: thenApply(definitionStandIn(group, version, kind)),
  }
}

function adviceFor(message: string): Finding['advice'] {
  if (/metadata\.annotations: Too long/.test(message))
    return sentence(
      'It is too large for client-side apply, which copies it into an annotation. Use `kubectl apply --server-side`.',
      '클라이언트 사이드 적용은 내용을 어노테이션에 복사하므로 너무 큽니다. `kubectl apply --server-side`를 쓰세요.',
    )
  if (/field is immutable|pod updates may not change|updates to statefulset spec/.test(message))
    return sentence(
      'That field cannot be changed. Delete the object and create it again, as `kubectl replace --force` does.',
      '이 필드는 바꿀 수 없습니다. `kubectl replace --force`처럼 오브젝트를 삭제하고 다시 만드세요.',
    )
  return undefined
}
