import type { gateway as english } from '../en/gateway.ts'
import type { Translated } from '../messages.ts'

export const gateway: Translated<typeof english> = {
  routing: '라우팅',
  gatewayClass: '클래스',
  listeners: '리스너',
  gateways: '게이트웨이',
  anyHost: '모든 호스트',
  states: { accepted: '수락됨', pending: '대기 중', rejected: '수락되지 않음' },
  noRoutes: 'parentRefs에 이 게이트웨이를 지정한 HTTPRoute가 없어 모든 요청이 404를 받습니다.',
  pending: '이 라우트를 처리한 컨트롤러가 없습니다. 게이트웨이가 있는지, 컨트롤러가 실행 중인지 확인하세요.',
  notProgrammed: (className) =>
    `이 게이트웨이는 트래픽을 처리하고 있지 않습니다. GatewayClass ${className}, 실행 중인 컨트롤러, 유효한 리스너가 필요합니다. 무엇이 빠졌는지는 컨디션에서 확인하세요.`,
  precedence:
    '가장 구체적으로 일치하는 규칙이 적용됩니다. 호스트, 경로, 메서드, 헤더, 쿼리 파라미터 순으로 비교합니다.',
  gatewaysAndServices: '게이트웨이, 서비스',
  chip: (name, listeners, isProgrammed) =>
    `게이트웨이 ${name}, ${listeners.join(', ')}${isProgrammed ? '' : ', 구성되지 않음'}`,
}
