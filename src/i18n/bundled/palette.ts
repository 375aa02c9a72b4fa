import type { BundledTexts } from '../messages.ts'

const en = {
  title: 'Commands',
  placeholder: 'Search actions and objects, or type a command…',
  nothing: 'No results.',
  runInTerminal: (command: string) => `Run “${command}” in the terminal`,
  groupActions: 'Actions',
  groupTime: 'Time',
  groupView: 'View',
  groupCluster: 'Cluster',
  groupPanels: 'Panels',
  groupHelp: 'Help',
  groupExamples: 'Examples',
  groupKubectl: 'Run in the terminal',
  groupObjects: 'Objects',
  groupMachines: 'Machines',
  groupPrograms: 'Components',
  groupChaos: 'Faults',
  hint: 'to navigate, to select, to close',
}

export const paletteText: BundledTexts<typeof en> = {
  en,
  ko: {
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
  },
}
