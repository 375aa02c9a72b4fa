import { lazy } from 'react'
import type { Workings } from '../../../../workers/contract/workings.ts'
import { useLateText } from '../../../i18n/late-text.ts'
import { LazyBoundary } from '../../../ui/lazy-boundary.tsx'
import type { Page } from '../sections.tsx'

const WorkingsPage = lazy(async () => ({ default: (await import('./workings-page.tsx')).WorkingsPage }))

const labels = { deployment: 'rollout', podwise: 'rollout', service: 'endpoints', node: 'eviction' } as const

/** The page about how a thing comes to be as it is, as a list: not everything has one. */
export function useWorkingsPage(workings: Workings | undefined): readonly Page[] {
  const text = useLateText('workings')
  if (!workings || !text) return []
  const content = () => (
    <LazyBoundary>
      <WorkingsPage workings={workings} />
    </LazyBoundary>
  )
  return [{ name: 'workings', label: text[labels[workings.type]], content }]
}
