import { Tag } from 'lucide-react'
import type { ReactNode } from 'react'
import { serviceText } from '#src/i18n/bundled/views/service.ts'
import { useText } from '#src/i18n/text.ts'
import type { ServicePod } from '#workers/contract/view-models/service.ts'
import { kubectl } from '../kit/command.tsx'
import { PromptButton } from '../kit/prompt-button.tsx'
import type { ViewProps } from '../kit/view-definition.ts'

export function ServiceActions({ model: { service, pods, nearMisses } }: ViewProps<'service'>): ReactNode {
  const text = useText(serviceText)
  const first = [...pods, ...nearMisses].find(({ pod }) => pod.namespace === service.namespace)
  if (!first) return null
  return (
    <PromptButton
      icon={<Tag />}
      label={text.podAndLabels}
      initial={`${first.pod.name} ${toggledLabels(first)}`}
      pattern="[a-z0-9][a-z0-9.\-]*( \w[\w.\/\-]*(=[\w.\-]*|-))+"
      submit={text.setLabel}
      lineOf={(value) => kubectl(`label pod ${value} --overwrite`, service)}
    >
      {text.editLabel}
    </PromptButton>
  )
}

/** Arguments of `kubectl label` that bring a near miss into the Service, or take a selected pod out of it. */
export function toggledLabels({ labels }: ServicePod): string {
  const missing = labels.filter(({ isMatch }) => !isMatch).map(({ wanted }) => `${wanted.key}=${wanted.value}`)
  const [{ key, value } = { key: '', value: '' }] = labels.map(({ wanted }) => wanted)
  // A label value has at most 63 characters and cannot start with a dash.
  return missing.join(' ') || `${key}=${value === '' ? '' : `${value.slice(0, 59)}-`}off`
}
