import type { RehearsalScenario } from '#workers/contract/rehearsal.ts'
import type { TextPart } from '../../part.ts'

const en = {
  title: 'Rehearsal',
  start: 'Rehearse',
  again: 'Rehearse again',
  cancel: 'Cancel',
  intro: 'See what an update, a drain and a node failure would do. Each runs in a copy of this cluster.',
  hasProblems: 'Workloads that are not ready are left out, so solve the problems first.',
  scenarios: { rollout: 'Update', drain: 'Drain', 'node-failure': 'Node failure' } satisfies Record<
    RehearsalScenario,
    string
  >,
  running: (scenario: string, number: number, count: number) => `Rehearsing ${number} of ${count}: ${scenario}`,
  finished: 'The rehearsal has finished.',
  outcomes: {
    survived: 'Survived',
    degraded: 'Degraded',
    outage: 'Outage',
    stuck: 'Stuck',
    'not-rehearsed': 'Not rehearsed',
  },
  watch: 'Watch',
  watchLabel: (scenario: string) => `Watch: ${scenario}`,
  watching: 'You are watching a rehearsal.',
  back: 'Back to your cluster',
  stale: 'The application has changed since these results.',
  failed: (error: string) => `The rehearsal stopped: ${error}`,
  assumed: (images: string) =>
    `Stand-ins ran in place of ${images}. In a rehearsal, an image without a description is assumed to start at once, pass its probes, call nothing and stop at once on SIGTERM.`,
  more: (count: number) => ` and ${count} more`,
  describe: 'Describe these images',
  simulation: 'This is a simulation. Times and counts will differ on a real cluster.',
}

export const rehearsalText: TextPart<typeof en> = {
  en,
  ko: {
    title: '리허설',
    start: '리허설 시작',
    again: '다시 리허설',
    cancel: '취소',
    intro: '업데이트, 드레인, 노드 장애가 일어나면 어떻게 되는지 확인합니다. 각각 이 클러스터의 사본에서 실행됩니다.',
    hasProblems: '준비되지 않은 워크로드는 제외되므로 문제를 먼저 해결하세요.',
    scenarios: { rollout: '업데이트', drain: '드레인', 'node-failure': '노드 장애' },
    running: (scenario, number, count) => `리허설 중 (${number}/${count}): ${scenario}`,
    finished: '리허설이 끝났습니다.',
    outcomes: {
      survived: '통과',
      degraded: '일부 장애',
      outage: '서비스 중단',
      stuck: '끝나지 않음',
      'not-rehearsed': '리허설 안 됨',
    },
    watch: '보기',
    watchLabel: (scenario) => `보기: ${scenario}`,
    watching: '리허설을 보고 있습니다.',
    back: '내 클러스터로 돌아가기',
    stale: '이 결과가 나온 뒤에 애플리케이션이 바뀌었습니다.',
    failed: (error) => `리허설이 중단되었습니다: ${error}`,
    assumed: (images) =>
      `가정: ${images} 이미지는 대체 컨테이너로 실행되었습니다. 리허설에서는 동작을 기술하지 않은 대체 컨테이너가 바로 시작하고, 프로브를 통과하며, 아무것도 호출하지 않고, SIGTERM을 받으면 바로 종료합니다.`,
    more: (count) => ` 외 ${count}개`,
    describe: '이미지 동작 기술하기',
    simulation: '시뮬레이션 결과입니다. 실제 클러스터에서는 시간과 횟수가 다릅니다.',
  },
}
