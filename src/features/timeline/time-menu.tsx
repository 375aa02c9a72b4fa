import type { ReactNode } from 'react'
import { setSpeed } from '../../bridge/commands.ts'
import { returnTo } from '../../bridge/fork.ts'
import { type TimeBarText, timeBarText } from '../../i18n/core/time-bar.ts'
import { timelineText } from '../../i18n/core/timeline.ts'
import { timeActionText } from '../../i18n/panels/time-actions.ts'
import { useText } from '../../i18n/text.ts'
import { type Branch, dropBranch, useBranches } from '../../state/time/branches.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { type MenuEntry, MenuPopup, type MenuPopupProps } from '../../ui/popups.tsx'
import { compareWith } from './compared.ts'
import { fastForward } from './fast-forward.ts'

/** The common speeds, fast-forward, and the branches left by rewinding. The palette has the rest. */
export function TimeMenu(props: MenuPopupProps): ReactNode {
  const text = useText(timelineText)
  const { runAhead, ahead } = useText(timeActionText)
  const branchText = useText(timeBarText)
  const speed = usePlayback((playback) => playback.speed)
  const isAhead = usePlayback((playback) => playback.isAhead)
  const branches = useBranches(({ others }) => others)
  const items: readonly MenuEntry[] = [
    {
      name: 'speed',
      label: text.speed,
      isInline: true,
      items: (['story', 1, 10, 100] as const).map((each) => ({
        name: `speed-${each}`,
        label: each === 'story' ? text.story : text.speedOf(String(each)),
        checked: speed === each,
        onSelect: () => void setSpeed(each),
      })),
    },
    {
      name: 'ahead',
      label: runAhead,
      isInline: true,
      items: (['m1', 'm10', 'h1'] as const).map((each) => ({
        name: each,
        label: ahead[each],
        disabled: isAhead,
        onSelect: () => fastForward(each),
      })),
    },
    ...(branchText ? branches.map((branch) => branchSection(branch, branchText)) : []),
  ]
  return <MenuPopup {...props} items={items} />
}

function branchSection(branch: Branch, text: TimeBarText): MenuEntry {
  const { name, outcome } = branch
  return {
    name: `branch ${name}`,
    items: [
      { name: `return ${name}`, label: text.takeUp(name), onSelect: () => void returnTo(branch) },
      { name: `compare ${name}`, label: text.compareWith(name), disabled: !outcome, onSelect: () => compareWith(name) },
      { name: `drop ${name}`, label: text.drop(name), danger: true, onSelect: () => dropBranch(name) },
    ],
  }
}
