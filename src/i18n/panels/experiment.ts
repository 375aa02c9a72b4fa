import type { TextPart, Translated } from '../part.ts'

const en = {
  title: 'What if…',
  close: 'Close',
  repeat: 'Repeat',
  vary: 'with another',
  suggested: 'Bears on this',
  others: 'Other fields',
  noWorkload: 'This object belongs to no workload in the cluster, so there is nothing to measure.',
  nothingDone:
    'There is nothing to repeat yet. Send traffic to the workload, and then update it, raise its load or drain a node.',
  results: 'Results by value',
  measures: {
    failed: 'Failed requests',
    seconds: 'Time to settle',
    fewestServing: 'Fewest able to answer',
    mostExisting: 'Most pods',
    p95Ms: 'Worst 95th percentile',
    podMinutes: 'Pod-minutes',
  },
  absent: 'not set',
  present: 'set',
  yours: 'yours',
  verdict: (measure: string, lower: string, higher: string) =>
    `${measure}: ${[lower && `lower than yours with “${lower}”`, higher && `higher with “${higher}”`].filter(Boolean).join(', ') || 'no clear difference'}.`,
  failed: (input: string, message: string) => `Could not be run. “${input}” failed: ${message}`,
  blocked: (input: string) => `“${input}” did not end.`,
  unsettled: 'Did not settle: pods stayed missing, or requests kept failing.',
  unused: 'Could not be run: none of your inputs in this run’s history set the field to its present value.',
  inRuns: (count: number, total: number) => `(${count} of ${total} runs)`,
  drawn: (change: string, hasOthers: boolean) =>
    `${change}${hasOthers ? '. The gray curves are the other values.' : ''}`,
  progress: (done: number, total: number) => `${done} of ${total} runs`,
  cancel: 'Cancel',
  resume: 'Continue',
  another: 'Another value',
  add: 'Add',
  notYaml: 'Type one YAML value, such as 3, 50% or { sleep: { seconds: 10 } }. Type null for none.',
  watch: 'Watch',
  use: 'Use',
  method: (seeds: number) =>
    `Each value runs in ${seeds} copies of your cluster, which differ by chance, and the table gives their range. The chart is the copy with your seed. Your cluster is not changed.`,
  cutOff: 'The load was still going on, so every copy ends where your run is now.',
  assumed: (images: string) => `The start-up time and the cost of a request are assumed for ${images}.`,
  error: (message: string) => `The experiment stopped: ${message}`,
}

export type ExperimentText = Translated<typeof en>

const ko: ExperimentText = {
  title: '값을 바꾼다면…',
  close: '닫기',
  repeat: '반복할 동작',
  vary: '바꿀 필드',
  suggested: '관련 있는 필드',
  others: '다른 필드',
  noWorkload: '이 오브젝트는 클러스터의 어떤 워크로드에도 속하지 않아 측정할 것이 없습니다.',
  nothingDone:
    '아직 반복할 동작이 없습니다. 워크로드에 트래픽을 보낸 뒤 업데이트하거나, 부하를 높이거나, 노드를 드레인하세요.',
  results: '값별 결과',
  measures: {
    failed: '실패한 요청',
    seconds: '안정까지',
    fewestServing: '응답 가능 최소',
    mostExisting: '파드 최대',
    p95Ms: '95백분위 최대',
    podMinutes: '파드·분',
  },
  absent: '없음',
  present: '있음',
  yours: '현재 값',
  verdict: (measure, lower, higher) =>
    `${measure}: ${[lower && `“${lower}”일 때 현재보다 낮음`, higher && `“${higher}”일 때 현재보다 높음`].filter(Boolean).join(', ') || '뚜렷한 차이 없음'}.`,
  failed: (input, message) => `실행할 수 없었습니다. “${input}” 실패: ${message}`,
  blocked: (input) => `“${input}” 명령이 끝나지 않았습니다.`,
  unsettled: '안정되지 않았습니다. 파드가 계속 부족하거나 요청이 계속 실패했습니다.',
  unused: '실행할 수 없었습니다. 이 실행의 기록에는 필드를 현재 값으로 설정한 입력이 없습니다.',
  inRuns: (count, total) => `(${total}번 중 ${count}번)`,
  drawn: (change, hasOthers) => `${change}${hasOthers ? '. 회색 곡선은 다른 값입니다.' : ''}`,
  progress: (done, total) => `${total}번 중 ${done}번 실행`,
  cancel: '취소',
  resume: '계속',
  another: '다른 값',
  add: '추가',
  notYaml: '3, 50%, { sleep: { seconds: 10 } } 같은 YAML 값 하나를 입력하세요. 필드를 없애려면 null을 입력하세요.',
  watch: '보기',
  use: '사용',
  method: (seeds) =>
    `값마다 우연에 따라 달라지는 클러스터 복사본 ${seeds}개에서 실행하며, 표는 그 범위입니다. 차트는 현재 시드의 복사본입니다. 내 클러스터는 바뀌지 않습니다.`,
  cutOff: '부하가 아직 진행 중이어서 모든 복사본은 현재 시각에서 끝납니다.',
  assumed: (images) => `${images}의 시작 시간과 요청 비용은 가정한 값입니다.`,
  error: (message) => `실험이 중단되었습니다: ${message}`,
}

export const experimentText: TextPart<typeof en> = { en, ko }
