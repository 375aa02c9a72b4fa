import type { TextPart } from '../part.ts'

const en = {
  booting: (nodes: string) => `Starting ${nodes} nodes…`,
  bootProgress: 'Cluster startup',
  nodesReady: (nodes: string) => `${nodes} Ready`,
  tooManyNodes: 'This cluster has more nodes than a browser tab supports. The tab may run out of memory.',
  tooManyPods: (pods: string, limit: string, nodes: string) =>
    `This cluster asks for ${pods} pods. With ${nodes} nodes a browser tab supports ${limit}, and may run out of memory with more.`,
  paused: 'The cluster is paused.',
  learnMore: 'Learn more',
  pausedAndSaved: 'The cluster is paused and saved.',
  undoLastInput: 'Undo the last input',
  continueAnyway: 'Continue anyway',
}

export const sizeText: TextPart<typeof en> = {
  en,
  ko: {
    booting: (nodes) => `노드 ${nodes}개를 시작하는 중…`,
    bootProgress: '클러스터 시작',
    nodesReady: (nodes) => `${nodes}개 Ready`,
    tooManyNodes: '브라우저 탭이 지원하는 노드 수를 넘었습니다. 메모리가 부족할 수 있습니다.',
    tooManyPods: (pods, limit, nodes) =>
      `이 클러스터가 요청한 파드는 ${pods}개입니다. 노드가 ${nodes}개일 때 브라우저 탭은 파드를 ${limit}개까지 지원하며, 이를 넘으면 메모리가 부족할 수 있습니다.`,
    paused: '클러스터를 일시 정지했습니다.',
    learnMore: '자세히(영문)',
    pausedAndSaved: '클러스터를 일시 정지하고 저장했습니다.',
    undoLastInput: '마지막 입력 실행 취소',
    continueAnyway: '그래도 계속',
  },
}
