import type { raft as english } from '../en/raft.ts'
import type { Translated } from '../messages.ts'

export const raft: Translated<typeof english> = {
  title: 'Raft',
  quorum: (up, of, need) => `멤버 ${of}대 중 ${up}대가 정상입니다. 쿼럼은 ${need}대입니다.`,
  noQuorum: (up, of, need) => `멤버 ${of}대 중 ${up}대만 정상입니다. 쿼럼 ${need}대에 못 미쳐 쓰기가 실패합니다.`,
  leads: (name, term) => `텀 ${term}의 리더는 ${name}입니다.`,
  nobodyLeads: (term) => `리더가 없습니다. 최신 텀은 ${term}입니다.`,
  alone: '멤버가 하나뿐이므로 디스크에 기록하는 즉시 커밋됩니다.',
  isUp: (name) => `${name} 정상`,
  isDown: (name) => `${name} 중단됨`,
  roles: {
    StateLeader: '리더',
    StateFollower: '팔로워',
    StateCandidate: '후보',
    StatePreCandidate: '예비 후보',
    down: '중단됨',
  },
  voted: (name) => `${name}에 투표`,
  member: (role, term) => `${role}, 텀 ${term}`,
  lane: (name, last, commit, applied) => `${name}의 로그: 항목 ${last}개, 커밋 ${commit}, 적용 ${applied}`,
  entry: (index, term) => `항목 ${index}, 텀 ${term}`,
  committed: '커밋됨',
  waiting: '아직 커밋되지 않음',
  numbers: '숫자는 항목의 텀입니다.',
}
