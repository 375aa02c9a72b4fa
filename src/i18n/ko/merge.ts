import type { merge as english } from '../en/merge.ts'
import type { Translated } from '../messages.ts'
import { josa } from './josa.ts'

export const merge: Translated<typeof english> = {
  title: '적용 시 병합 결과',
  nothing: '적용할 때는 마지막으로 적용한 구성, 현재 오브젝트, 내 파일을 비교합니다.',
  nothingHint: '편집기에서 드라이런이나 적용을 누르고 결과를 열거나, 이미 적용한 오브젝트를 선택하세요.',
  way: {
    client: '클라이언트 사이드 적용',
    server: '서버 사이드 적용',
  },
  outcome: {
    applied: '적용됨',
    'dry-run': '드라이런: 저장되지 않았습니다',
    refused: '거부됨: 저장되지 않았습니다',
    next: '마지막으로 적용한 파일을 다시 적용할 때의 예상 결과',
  },
  field: '필드',
  applied: '마지막 적용 값',
  live: '현재 값',
  wanted: '내 파일',
  what: '결과',
  fate: {
    added: '추가됨',
    changed: '변경됨',
    removed: '삭제됨: 파일에 없음',
    conflict: '충돌',
    kept: '유지됨',
    default: '기본값 적용',
    same: '변경 없음',
  },
  removedToDefault: (value) => josa`파일에서 삭제되어 기본값 ${value}로 초기화됨`,
  conflictWith: (owners) => josa`충돌: ${owners}가 관리하는 필드`,
  keptFor: (owners) => josa`유지됨: ${owners}가 관리하는 필드`,
  changedFrom: (owners) => josa`변경됨: ${owners}가 설정했던 필드`,
  noChange: '변경 사항이 없습니다. 현재 오브젝트가 파일과 일치합니다.',
  quiet: (same, filledIn) => `변경 없는 필드 ${same}개, API 서버가 기본값을 채운 필드 ${filledIn}개`,
}
