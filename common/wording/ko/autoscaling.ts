import type { Autoscaling } from '#workers/contract/autoscaling.ts'

export function explainAutoscaling(values: Autoscaling): string {
  const { to, resource = '', usage, target, formula, idle, busy, skipped, hold } = values
  const adjustments = [
    idle && `쓸 수 있는 메트릭이 없는 파드 ${idle}개는 유휴로 계산`,
    busy && `메트릭이 없는 파드 ${busy}개는 사용 중으로 계산`,
    skipped && `준비되지 않은 ${skipped}개는 제외`,
  ].filter(Boolean)
  const name = resource.replace(/^cpu/, 'CPU').replace(/^memory/, '메모리')
  const holds = {
    tolerance: `사용량이 허용 오차 안이라 ${to}개를 유지합니다.`,
    uncertain: `결과가 반대 방향이라 ${to}개를 유지합니다.`,
    max: `최대는 ${to}개입니다.`,
    min: `최소는 ${to}개입니다.`,
    rate: `속도 제한 때문에 ${to}개에 머뭅니다.`,
    window: `안정화 윈도우 때문에 ${to}개에 머뭅니다.`,
    'no-metrics': `메트릭이 없어 파드 ${to}개를 유지합니다.`,
    zero: '레플리카가 0개이면 스케일링하지 않습니다.',
  }
  const basis = [`${name} 사용량 ${usage}, 목표 ${target}`, ...adjustments].join(', ')
  return [formula && `${basis}: ${formula}.`, hold && holds[hold]].filter(Boolean).join(' ')
}
