import type { TextPart } from '../part.ts'

const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`

const en = {
  status: {
    unknown: 'Not compared with the cluster',
    'too-large': 'No hints: the file is too large',
    new: 'Not applied: new object',
    same: 'Same as in the cluster',
    edited: 'Not applied',
    drifted: 'Changed in the cluster',
    outdated: 'Changed in the cluster',
    rejected: 'Apply will be rejected',
  },
  statusDetail: {
    unknown: 'The document is incomplete or a template, its kind is unknown, or a webhook decides.',
    'too-large': 'Files of up to 300,000 characters get hints.',
    new: 'The cluster has no object of this kind and name.',
    same: 'Apply would change nothing. It keeps the fields that it never set.',
    edited: 'Apply makes these changes.',
    drifted: 'The object has changed since this text was applied. Apply reverts these changes.',
    outdated: 'Apply keeps these changes, and sends only your edits. Choose Edit YAML again for the current text.',
    rejected: 'The API server would answer:',
  },
  resets: (fields: readonly string[]) =>
    `Apply resets ${fields.length > 2 ? `${fields[0]} and ${fields.length - 1} more` : fields.join(' and ')}`,
  resetsDetail: (fields: string) => `Apply resets what was changed in the cluster: ${fields}`,
  counts: (created: number, changed: number, unknown: number) =>
    [created && `${created} new`, changed && `${changed} changed`, unknown && `${unknown} not compared`]
      .filter(Boolean)
      .join(', '),
  newIn: (namespace: string) => `Not applied: new object in namespace ${namespace}`,
  newInDetail: 'The document names no namespace, so Apply uses that of the current context.',
  whatIf: 'What if…',
  ahead: 'Applied · the diagram shows an earlier moment',
  unknownField: (name: string) => `unknown field ${name}`,
  keepsChanges: 'Apply keeps that',
  checking: 'Comparing with the cluster…',
  keep: 'Keep',
  keepHint: 'Copy the cluster’s values into this file',
  duplicates: (list: string) => `Not compared: duplicates in ${list}`,
  duplicatesDetail: 'Two items have the same name or port number, so kubectl apply may confuse them.',
  replacesPods: 'replaces pods',
  applyReplacesPods: 'Apply replaces the pods.',
  matches: (n: number) => `matches ${count(n, 'pod')}`,
  noMatch: (namespace: string) => `matches no pods in ${namespace}`,
  keys: (n: number) => count(n, 'key'),
  'will-match': (names: string) => `will match ${names}`,
  'container-port': (names: string) => `a port of ${names}`,
  'other-ports': (ports: string) => `pods declare ${ports}`,
  exists: 'exists',
  drafted: 'in the editor',
  missing: (kind: string) => `${kind} not found`,
  'no-key': 'no such key',
  'no-port': 'no such port',
  'template-mismatch': 'does not match the template',
  replicas: (n: number, ready: number) =>
    n + ready === 0 ? 'now 0' : `now ${n}, ${ready === n ? 'all' : ready} ready`,
  extraPods: (n: number) => `, ${n} extra`,
  fits: (n: number, of: number, isWorkers: boolean) => `fits ${n} of ${count(of, isWorkers ? 'worker' : 'node')}`,
  fitsDetail: 'Where one pod could run now.',
}

export type DraftHintsText = (typeof draftHintsText)['ko']

export const draftHintsText: TextPart<typeof en> = {
  en,
  ko: {
    status: {
      unknown: '클러스터와 비교하지 않음',
      'too-large': '힌트 없음: 파일이 너무 큼',
      new: '적용 안 됨: 새 오브젝트',
      same: '클러스터와 같음',
      edited: '적용 안 됨',
      drifted: '클러스터에서 변경됨',
      outdated: '클러스터에서 변경됨',
      rejected: '적용하면 거부됨',
    },
    statusDetail: {
      unknown: '문서가 미완성이거나 템플릿이거나, 클러스터에 없는 종류이거나, 결과가 웹훅에 달려 있습니다.',
      'too-large': '힌트는 300,000자 이하의 파일에만 표시됩니다.',
      new: '클러스터에 이 종류와 이름의 오브젝트가 없습니다.',
      same: '적용해도 바뀌는 것이 없습니다. 적용으로 설정한 적 없는 필드는 유지됩니다.',
      edited: '적용하면 다음이 변경됩니다.',
      drifted: '이 내용을 적용한 뒤 오브젝트가 변경되었습니다. 적용하면 다음 변경을 되돌립니다.',
      outdated: '적용해도 이 변경은 유지되고 편집한 내용만 전송됩니다. 최신 내용을 보려면 YAML 편집을 다시 선택하세요.',
      rejected: 'API 서버의 예상 응답:',
    },
    resets: (fields) =>
      `적용하면 ${fields.length > 2 ? `${fields[0]} 외 ${fields.length - 1}개` : fields.join(', ')} 되돌림`,
    resetsDetail: (fields) => `적용하면 클러스터에서 변경한 값을 되돌립니다: ${fields}`,
    counts: (created, changed, unknown) =>
      [created && `새 오브젝트 ${created}개`, changed && `변경 ${changed}개`, unknown && `비교하지 않음 ${unknown}개`]
        .filter(Boolean)
        .join(', '),
    newIn: (namespace) => `적용 안 됨: ${namespace} 네임스페이스의 새 오브젝트`,
    newInDetail: '문서에 네임스페이스가 없어 현재 컨텍스트의 네임스페이스에 적용합니다.',
    whatIf: '값을 바꾼다면…',
    ahead: '적용됨 · 다이어그램은 이전 시점 표시 중',
    unknownField: (name) => `알 수 없는 필드 ${name}`,
    keepsChanges: '적용해도 유지됨',
    checking: '클러스터와 비교하는 중…',
    keep: '유지',
    keepHint: '클러스터의 값을 이 파일에 복사',
    duplicates: (list) => `비교하지 않음: ${list} 항목 중복`,
    duplicatesDetail: '두 항목의 이름이나 포트 번호가 같아 kubectl apply가 혼동할 수 있습니다.',
    replacesPods: '파드 교체',
    applyReplacesPods: '적용하면 파드가 교체됩니다.',
    matches: (n) => `파드 ${n}개와 일치`,
    noMatch: (namespace) => `${namespace}에 일치하는 파드 없음`,
    keys: (n) => `키 ${n}개`,
    'will-match': (names) => `일치 예정: ${names}`,
    'container-port': (names) => `${names}의 포트`,
    'other-ports': (ports) => `선언된 포트: ${ports}`,
    exists: '있음',
    drafted: '편집기에 있음',
    missing: (kind) => `${kind} 없음`,
    'no-key': '없는 키',
    'no-port': '없는 포트',
    'template-mismatch': '템플릿과 일치하지 않음',
    replicas: (n, ready) =>
      n + ready === 0 ? '현재 0개' : `현재 ${n}개, ${ready === n ? '모두' : `${ready}개`} Ready`,
    extraPods: (n) => `, ${n}개 초과`,
    fits: (n, of, isWorkers) => `${isWorkers ? '워커' : '노드'} ${of}개 중 ${n}개 가능`,
    fitsDetail: '지금 파드 하나를 실행할 수 있는 노드입니다.',
  },
}
