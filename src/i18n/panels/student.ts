import type { TextPart } from '../part.ts'

const en = {
  title: 'Student',
  unnamed: 'No name yet',
  change: 'Change',
  question: 'Who is working?',
  detail: 'This browser keeps each student’s clusters, progress and homework apart.',
  continue: (name: string) => (name === '' ? 'Continue the earlier work' : `Continue as ${name}`),
  continueUnnamed: 'Continue without a name',
  another: 'Start as another student',
  add: 'Add my name',
  correct: 'Correct my name',
  name: 'Your name',
  id: 'Student ID (optional)',
  start: 'Start',
  save: 'Save',
  close: 'Close',
  noStorage: 'This browser’s storage is full or blocked, so it cannot keep another student’s work.',
}

const ko: typeof en = {
  title: '학생',
  unnamed: '이름 없음',
  change: '바꾸기',
  question: '누가 작업하나요?',
  detail: '이 브라우저는 클러스터, 진행 상황, 과제를 학생마다 따로 보관합니다.',
  continue: (name) => (name === '' ? '이전 작업 이어서 하기' : `${name} 님의 작업 이어서 하기`),
  continueUnnamed: '이름 없이 계속하기',
  another: '다른 학생으로 시작',
  add: '내 이름 입력',
  correct: '내 이름 고치기',
  name: '이름',
  id: '학번 (선택)',
  start: '시작',
  save: '저장',
  close: '닫기',
  noStorage: '브라우저 저장 공간이 가득 찼거나 차단되어 다른 학생의 작업을 보관할 수 없습니다.',
}

export const studentText: TextPart<typeof en> = { en, ko }
