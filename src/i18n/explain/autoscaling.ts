import { explainAutoscaling } from '#common/wording/en/autoscaling.ts'
import { explainAutoscaling as explainInKorean } from '#common/wording/ko/autoscaling.ts'
import type { TextPart } from '../part.ts'

const en = { explain: explainAutoscaling, scalesDown: (time: string) => `Scales down in ${time}` }

export const autoscalingText: TextPart<typeof en> = {
  en,
  ko: { explain: explainInKorean, scalesDown: (time) => `${time} 뒤 축소` },
}
