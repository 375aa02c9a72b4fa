import type { TextPart } from '../../part.ts'

const en = {
  assumes: (ms: number) => `assumes ${ms} ms CPU a request`,
  assumesBriefly: (ms: number) => `assumes ${ms} ms`,
}

export const requestCostText: TextPart<typeof en> = {
  en,
  ko: { assumes: (ms) => `요청당 CPU ${ms}ms 가정`, assumesBriefly: (ms) => `${ms}ms 가정` },
}
