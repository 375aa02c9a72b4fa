import type { gateway as english } from '../en/gateway.ts'
import type { Translated } from '../messages.ts'

export const gateway: Translated<typeof english> = {
  gatewaysAndServices: '게이트웨이, 서비스',
  chip: (name, listeners, isProgrammed) =>
    `게이트웨이 ${name}, ${listeners.join(', ')}${isProgrammed ? '' : ', 구성되지 않음'}`,
}
