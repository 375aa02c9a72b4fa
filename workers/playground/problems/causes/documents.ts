import type { Sentence } from '#workers/contract/problems.ts'
import { defineCause } from './cause.ts'
import { code, codeList, didYouMean, koreanKind } from './wording.ts'

export type RejectedFault =
  | 'unknown'
  | 'required'
  | 'immutable'
  | 'selector'
  | 'unquoted'
  | 'base64'
  | 'too-large'
  | 'too-large-to-store'
  | 'simulated'
  | 'other'

const rejectionAdvice: Partial<Record<RejectedFault, Sentence>> = {
  unknown: { en: 'Check its spelling and its indentation.', ko: '철자와 들여쓰기를 확인하세요.' },
  base64: {
    en: 'Encode it in base64, or move it to `stringData`.',
    ko: 'base64로 인코딩하거나 `stringData` 필드로 옮기세요.',
  },
  unquoted: { en: 'It must be a string: put the value in quotes.', ko: '문자열이어야 합니다. 값을 따옴표로 감싸세요.' },
  immutable: {
    en: 'Keep its previous value or, if you need the new one, replace the object.',
    ko: '이전 값을 그대로 쓰거나, 새 값이 필요하면 오브젝트를 다시 만드세요.',
  },
  'too-large-to-store': {
    en: 'It exceeds the limit of 1.5 MiB for an object. Split it, or keep the data in a volume or an image.',
    ko: '오브젝트 크기 한도인 1.5 MiB를 넘습니다. 오브젝트를 나누거나 데이터를 볼륨 또는 이미지에 두세요.',
  },
  'too-large': {
    en: 'It is too large for client-side apply, which copies it into an annotation. Use `kubectl apply --server-side`.',
    ko: '클라이언트 사이드 적용은 내용을 어노테이션에 복사하므로 너무 큽니다. `kubectl apply --server-side`를 쓰세요.',
  },
}

const renamedIngressFields = [
  [/^spec\.backend$/, 'spec.defaultBackend'],
  [/ackend\.serviceName$/, 'service.name'],
  [/ackend\.servicePort$/, 'service.port.number'],
] as const

export type OrderFault = keyof typeof orderFaults

const waveAdvice = {
  en: 'Put the claim in the same wave as the first pod that uses it.',
  ko: '클레임을 처음 사용하는 파드와 같은 웨이브에 두세요.',
}
const orderFaults = {
  'helm-namespace': {
    title: (name: string): Sentence => ({
      en: `Helm creates an object in the Namespace ${name} before the chart creates that Namespace.`,
      ko: `차트가 ${name} 네임스페이스를 만들기 전에 Helm이 그 안에 오브젝트를 만듭니다.`,
    }),
    advice: {
      en: 'Remove the Namespace from the chart, and install with `--namespace` and `--create-namespace`.',
      ko: '차트에서 네임스페이스를 빼고 `--namespace`, `--create-namespace` 옵션으로 설치하세요.',
    },
  },
  'helm-definition': {
    title: (name: string): Sentence => ({
      en: `Helm needs the CustomResourceDefinition ${name} before the chart's templates create it.`,
      ko: `차트의 템플릿이 ${name} CRD를 만들기 전에 Helm에 그 CRD가 필요합니다.`,
    }),
    advice: {
      en: 'Move it from `templates/` to `crds/`, or to a chart that is installed first.',
      ko: 'CRD를 `templates/`에서 `crds/` 디렉터리나 먼저 설치하는 차트로 옮기세요.',
    },
  },
  wave: {
    title: (name: string): Sentence => ({
      en: `Argo CD never finishes the sync wave of the claim ${name}, whose class binds it only when a pod uses it.`,
      ko: `${name} 클레임은 파드가 사용해야 바인딩되므로 Argo CD가 그 동기화 웨이브를 끝내지 못합니다.`,
    }),
    advice: waveAdvice,
  },
  'possible-wave': {
    title: (name: string): Sentence => ({
      en: `If the class of the claim ${name} has \`WaitForFirstConsumer\`, Argo CD never finishes its sync wave.`,
      ko: `${name} 클레임의 클래스가 \`WaitForFirstConsumer\` 모드이면 Argo CD가 그 동기화 웨이브를 끝내지 못합니다.`,
    }),
    advice: waveAdvice,
  },
}

export const documentCauses = {
  unreadable: defineCause<{
    file: string
    line: number | undefined
    fault: 'colon' | 'indentation' | 'syntax' | 'limit' | 'other'
  }>({
    summary: 'A document is not valid YAML or JSON, or exceeds a limit.',
    basis: 'manifest',
    title: ({ file, line, fault }) => {
      if (fault === 'limit')
        return {
          en: `${code(file)} is too large to read.`,
          ko: `${code(file)} 파일이 너무 커서 읽을 수 없습니다.`,
        }
      return fault === 'other' || line === undefined
        ? { en: `A document of ${code(file)} cannot be read.`, ko: `${code(file)}의 문서를 읽을 수 없습니다.` }
        : {
            en: `${code(file)} has a syntax error near line ${line}.`,
            ko: `${code(file)}의 ${line}번째 줄 근처에 문법 오류가 있습니다.`,
          }
    },
    advice: ({ fault }) =>
      fault === 'colon'
        ? {
            en: 'A value with a colon before a space or at its end must be in quotes.',
            ko: '콜론 뒤에 공백이 오거나 콜론으로 끝나는 값은 따옴표로 감싸야 합니다.',
          }
        : fault === 'indentation'
          ? {
              en: 'Check the indentation there: fields of the same level must start in the same column.',
              ko: '그 부분의 들여쓰기를 확인하세요. 같은 수준의 필드는 같은 열에서 시작해야 합니다.',
            }
          : undefined,
  }),
  'missing-separator': defineCause<{ object: string }>({
    summary: 'Two objects have no `---` between them.',
    basis: 'manifest',
    title: ({ object }) => ({
      en: `${code(object)} was not created, because no \`---\` follows it.`,
      ko: `뒤에 \`---\` 구분선이 없어 ${code(object)} 오브젝트가 생성되지 않았습니다.`,
    }),
    advice: () => ({ en: 'The next object overwrites its fields.', ko: '다음 오브젝트가 그 필드를 덮어씁니다.' }),
  }),
  'duplicate-object': defineCause<{ object: string; first: string; isSameFile: boolean }>({
    summary: 'Two different documents define the same object. Across files, this is a warning.',
    basis: 'manifest',
    isWarning: ({ isSameFile }) => !isSameFile,
    title: ({ object }) => ({
      en: `${code(object)} is defined twice.`,
      ko: `${code(object)} 오브젝트가 두 번 정의되어 있습니다.`,
    }),
    advice: ({ first }) => ({
      en: `The first is at ${code(first)}. Rename one of them, or merge them.`,
      ko: `첫 번째 정의는 ${code(first)}에 있습니다. 하나의 이름을 바꾸거나 둘을 합치세요.`,
    }),
  }),
  rejected: defineCause<{ object: string; fault: RejectedFault; field: string }>({
    summary: 'A document has an unknown, missing, invalid or immutable field, or is denied.',
    basis: ({ fault }) => (fault === 'simulated' ? 'simulation' : 'manifest'),
    title: ({ object, fault, field }) => {
      if (fault === 'unknown')
        return {
          en: `${code(object)} has the unknown field ${code(field)}.`,
          ko: `${code(object)}에 알 수 없는 ${code(field)} 필드가 있습니다.`,
        }
      if (fault === 'required')
        return {
          en: `${code(object)} lacks the field ${code(field)}.`,
          ko: `${code(object)}에 ${code(field)} 필드가 없습니다.`,
        }
      if (fault === 'immutable')
        return {
          en: `The field ${code(field)} of ${code(object)} cannot be changed in this way.`,
          ko: `${code(object)}의 ${code(field)} 필드는 이렇게 바꿀 수 없습니다.`,
        }
      if (fault === 'selector')
        return {
          en: `The selector of ${code(object)} does not match the labels of its template.`,
          ko: `${code(object)}의 셀렉터가 템플릿의 레이블과 맞지 않습니다.`,
        }
      return field
        ? {
            en: `The field ${code(field)} of ${code(object)} is invalid.`,
            ko: `${code(object)}의 ${code(field)} 필드가 올바르지 않습니다.`,
          }
        : { en: `${code(object)} was rejected.`, ko: `${code(object)} 문서가 거부되었습니다.` }
    },
    advice: ({ object, fault, field }) => {
      const isIngress = fault === 'unknown' && object.startsWith('Ingress/')
      const [, name] = (isIngress && renamedIngressFields.find(([old]) => old.test(field))) || []
      return name
        ? {
            en: `In \`networking.k8s.io/v1\`, that field is ${code(name)}.`,
            ko: `\`networking.k8s.io/v1\`에서는 그 필드가 ${code(name)} 필드로 바뀌었습니다.`,
          }
        : rejectionAdvice[fault]
    },
  }),
  kustomization: defineCause<{ file: string }>({
    summary: 'A kustomization was applied as if it were an object.',
    basis: 'manifest',
    title: ({ file }) => ({
      en: `${code(file)} is a kustomization, not an object.`,
      ko: `${code(file)} 파일은 오브젝트가 아니라 kustomization입니다.`,
    }),
    advice: () => ({
      en: 'Apply its directory with `kubectl apply -k`.',
      ko: '`kubectl apply -k`로 디렉터리를 적용하세요.',
    }),
  }),
  'applied-too-early': defineCause<{ kind: string; name: string; order?: OrderFault }>({
    summary: 'A document, hook or sync wave comes before an object that it needs, such as its Namespace.',
    basis: 'manifest',
    isWarning: ({ order }) => order === 'possible-wave',
    title: ({ kind, name, order }) =>
      order
        ? orderFaults[order].title(code(name))
        : {
            en: `Documents were applied before the ${kind} ${code(name)} existed.`,
            ko: `${code(name)} ${koreanKind(kind, 'subject')} 생기기 전에 문서가 적용되었습니다.`,
          },
    advice: ({ order }) =>
      order
        ? orderFaults[order].advice
        : {
            en: 'Apply the file again, and put that document first.',
            ko: '파일을 다시 적용하고, 그 문서를 맨 앞에 두세요.',
          },
  }),
  'api-version': defineCause<{ kind: string; apiVersion: string; served: readonly string[] }>({
    summary: 'The kind is not served in that API version.',
    basis: 'manifest',
    title: ({ kind, apiVersion }) => ({
      en: `This cluster does not serve ${kind} in ${code(apiVersion)}.`,
      ko: `이 클러스터는 ${code(apiVersion)}의 ${kind} 종류를 제공하지 않습니다.`,
    }),
    advice: ({ served }) => ({
      en: `Use ${codeList(served)}. Its fields may differ.`,
      ko: `${codeList(served)} 버전을 쓰세요. 필드가 다를 수 있습니다.`,
    }),
  }),
  'unknown-kind': defineCause<{ kind: string; apiVersion: string; similar: string | undefined }>({
    summary: 'A built-in API group has no such kind.',
    basis: 'manifest',
    title: ({ kind, apiVersion }) => ({
      en: `There is no kind ${code(kind)} in ${code(apiVersion)}.`,
      ko: `${code(apiVersion)}에는 ${code(kind)} 종류가 없습니다.`,
    }),
    advice: ({ similar }) => didYouMean(similar),
  }),
  'missing-definition': defineCause<{ kind: string }>({
    summary: 'No CustomResourceDefinition defines the kind.',
    basis: 'cluster',
    title: ({ kind }) => ({
      en: `No CustomResourceDefinition defines ${code(kind)}.`,
      ko: `${code(kind)} 종류를 정의하는 커스텀리소스데피니션이 없습니다.`,
    }),
  }),
}
