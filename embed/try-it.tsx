// The button and the console of the blocks that an author marked with `data-try`.

import { ChevronRight, RotateCcw } from 'lucide-react'
import type { ReactNode } from 'react'
import { playerText } from '../src/i18n/bundled/player.ts'
import { useText } from '../src/i18n/text.ts'
import { Button } from '../src/ui/button.tsx'
import { useClip } from './clip.ts'
import { promptOf, runNextAction, useActionProgress } from './reader-actions.ts'

/** One button for all actions in turn, so that it keeps the keyboard focus. */
export function TryButton(): ReactNode {
  const text = useText(playerText)
  const { next, isBusy } = useActionProgress()
  const action = useClip(({ actions }) => actions[next])
  return (
    <Button
      className="widget-try"
      variant={action ? 'primary' : 'normal'}
      icon={action ? <ChevronRight /> : <RotateCcw />}
      aria-disabled={isBusy}
      onClick={() => void runNextAction()}
    >
      <span>{action ? action.label || text.run : text.startOver}</span>
    </Button>
  )
}

/** The commands that the button will run first, and then those that it ran last, with their output. */
export function TryConsole(): ReactNode {
  const text = useText(playerText)
  const transcript = useActionProgress((progress) => progress.transcript)
  const first = useClip(({ actions }) => actions[0])
  const lines = (transcript || (first?.steps.map(promptOf).join('') ?? '')).trimEnd()
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long output scrolls, also by keyboard.
    <pre className="widget-console" role="log" aria-label={text.console} tabIndex={0}>
      {lines.split(/^(\$ .*)$/m).map((part, index) => (index % 2 === 1 ? <b key={index}>{part}</b> : part))}
    </pre>
  )
}
