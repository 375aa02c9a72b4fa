import type { Messages } from '../messages.ts'

export const palette: Messages['palette'] = {
  title: '명령',
  placeholder: '작업이나 오브젝트 검색, 명령 입력…',
  nothing: '검색 결과가 없습니다.',
  runInTerminal: (command) => `터미널에서 “${command}” 실행`,
  groupActions: '작업',
  groupTime: '시간',
  groupView: '보기',
  groupCluster: '클러스터',
  groupPanels: '패널',
  groupHelp: '도움말',
  groupExamples: '예제',
  groupKubectl: '터미널에서 실행',
  groupObjects: '오브젝트',
  groupMachines: '머신',
  groupPrograms: '컴포넌트',
  groupChaos: '장애',
  hint: '이동, 선택, 닫기',
  action: '명령 팔레트 열기',
}
