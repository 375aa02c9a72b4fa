import type { noEffect as english } from '../en/no-effect.ts'

export const noEffect: typeof english = {
  label: '건너뛴 설정',
  heading: '다음 설정은 이 시뮬레이션에서 효과가 없습니다. 나머지는 계속 실행됩니다.',
  programsLabel: '중단된 프로그램',
  reset:
    '실행 기록을 체크포인트에서 열었으므로 다음 프로그램이 다시 시작되고 변수가 초기화되었습니다. 파일과 오브젝트는 그대로입니다.',
  stopped:
    '다음 프로그램이 시뮬레이션을 멈추게 하여 중지했습니다. 나머지 실행 기록은 그대로입니다. 수정한 뒤 다시 배포하거나 실행하세요.',
}
