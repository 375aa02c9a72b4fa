import type { ReactNode } from 'react'
import { seek } from '../../bridge/commands.ts'
import { useLazyText } from '../../i18n/lazy-text.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { setStepKind, stepKinds, useStepKind } from '../../state/time/step-goal.ts'
import { type MenuEntry, MenuPopup, type MenuPopupProps } from '../../ui/popups.tsx'
import { selectSpan, showLanes, spansMs, useTimeRange } from './time-range.ts'
import { usePlaybackItems } from './use-playback-items.ts'

const aheadMs = { s10: 10_000, m1: 60_000, m10: 600_000, h1: 3_600_000 } as const
const names = <K extends string>(of: Readonly<Record<K, unknown>>): K[] => Object.keys(of) as K[]

/** Speed, stepping, fast-forward and the options of the timeline. */
export function TimeMenu(props: MenuPopupProps): ReactNode {
  const text = useLazyText('time')
  const playbackItems = usePlaybackItems()
  const kind = useStepKind((state) => state.kind)
  const isAhead = usePlayback((playback) => playback.isAhead)
  const isPast = usePlayback((playback) => playback.isPast)
  const { span, hasLanes } = useTimeRange()
  if (!text) return null
  const items: readonly MenuEntry[] = [
    ...(isPast
      ? [{ name: 'live', label: text.backToNow, keys: 'n', onSelect: () => void seek(currentCluster().headMs) }]
      : []),
    ...playbackItems,
    {
      name: 'step-by',
      label: text.stepBy,
      isInline: true,
      items: stepKinds.map((each) => ({
        name: each,
        label: text.stepKinds[each],
        checked: each === kind,
        onSelect: () => setStepKind(each),
      })),
    },
    {
      name: 'ahead',
      label: text.runAhead,
      isInline: true,
      items: names(aheadMs).map((each) => ({
        name: each,
        label: text.ahead[each],
        disabled: isAhead,
        onSelect: () => void seek(currentCluster().headMs + aheadMs[each]),
      })),
    },
    {
      name: 'timeline',
      label: text.timeline,
      isInline: true,
      items: [
        ...names(spansMs).map((each) => ({
          name: each,
          label: text.ranges[each],
          checked: each === span,
          onSelect: () => selectSpan(each),
        })),
        {
          name: 'lanes',
          label: hasLanes ? text.hideLanes : text.showLanes,
          onSelect: () => showLanes(!hasLanes),
        },
      ],
    },
  ]
  return <MenuPopup {...props} items={items} />
}
