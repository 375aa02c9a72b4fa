import type { TextPart } from '../part.ts'

const en = {
  stepBy: 'Step by',
  stepKinds: {
    story: 'Story step',
    message: 'Message',
    decision: 'Decision',
    change: 'Change to the selection',
  },
  timeline: 'Timeline',
  runAhead: 'Fast-forward',
  ahead: { s10: '10 seconds', m1: '1 minute', m10: '10 minutes', h1: '1 hour' },
  ranges: { all: 'All time', m10: 'Last 10 min', m1: 'Last minute' },
  lanes: 'Show or hide the event lanes',
}

export const timeActionText: TextPart<typeof en> = {
  en,
  ko: {
    stepBy: '진행 단위',
    stepKinds: {
      story: '설명 단계',
      message: '메시지',
      decision: '결정',
      change: '선택 항목의 변경',
    },
    timeline: '타임라인',
    runAhead: '빨리 감기',
    ahead: { s10: '10초', m1: '1분', m10: '10분', h1: '1시간' },
    ranges: { all: '실행 전체', m10: '최근 10분', m1: '최근 1분' },
    lanes: '이벤트 레인 표시하거나 숨기기',
  },
}
