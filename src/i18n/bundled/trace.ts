import type { BundledTexts } from '../messages.ts'

const integer = new Intl.NumberFormat('en')

const en = {
  filterPlaceholder: 'Filter: source, text…',
  kinds: 'Records',
  all: 'All',
  yours: 'Caused by you',
  background: 'Background traffic',
  follow: 'Follow new records',
  nothing: 'No records match the filter.',
  fallenOut: (n: number) => `${integer.format(n)} older records discarded`,
}

export const traceText: BundledTexts<typeof en> = {
  en,
  ko: {
    filterPlaceholder: '출처, 내용으로 검색…',
    kinds: '기록',
    all: '전체',
    yours: '내 작업 관련',
    background: '백그라운드 트래픽',
    follow: '최신 기록 따라가기',
    nothing: '조건에 맞는 기록이 없습니다.',
    fallenOut: (n) => `오래된 기록 ${integer.format(n)}개 삭제됨`,
  },
}
