import type { TextPart } from '../part.ts'

const en = {
  catalog: 'Lessons',
  panel: 'Lesson',
  exam: 'Exam',
  incidents: 'Incidents',
  breakMyCluster: 'Break my cluster',
  author: 'Turn this cluster into a lesson',
  hint: 'Your commands play out here.',
  openInTab: 'Open in a new tab',
}

const ko: typeof en = {
  catalog: '레슨',
  panel: '레슨',
  exam: '시험',
  incidents: '장애 대응',
  breakMyCluster: '내 클러스터 고장 내기',
  author: '이 클러스터를 레슨으로 만들기',
  hint: '실행한 명령의 진행 과정이 여기에 나타납니다.',
  openInTab: '새 탭에서 열기',
}

export const lessonFrameText: TextPart<typeof en> = { en, ko }
