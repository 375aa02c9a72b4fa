import type { noEffect as english } from '../en/no-effect.ts'

export const noEffect: typeof english = {
  label: '건너뛴 설정',
  heading: '다음 설정은 이 시뮬레이션에서 효과가 없습니다. 나머지는 계속 실행됩니다.',
}
