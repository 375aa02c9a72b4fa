import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react'
import type { TalkSection } from '../state/lessons/talk.ts'
import { Dialog } from '../ui/dialog.tsx'
import './talk-steps.css'

type Props = {
  readonly title: string
  readonly closeLabel: string
  readonly steps: readonly TalkSection[]
  readonly onJump: (index: number) => void
  readonly onClose: () => void
}

/** The steps of a talk with their slide numbers, on the stage and in the presenter window. */
export function TalkSteps({ steps, onJump, ...dialog }: Props): ReactNode {
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => list.current?.querySelector<HTMLElement>('[aria-current=step]')?.focus(), [])
  const moveFocus = (event: KeyboardEvent, from: number): void => {
    const to = { ArrowUp: from - 1, ArrowDown: from + 1, Home: 0, End: steps.length - 1 }[event.key]
    if (to === undefined) return
    event.preventDefault()
    list.current?.querySelectorAll('button')[to]?.focus()
  }
  return (
    <Dialog {...dialog} width={640}>
      <ol ref={list} className="talk-steps">
        {steps.map(({ title, index, isCurrent }, at) => (
          <li key={index}>
            <button
              type="button"
              aria-current={isCurrent && 'step'}
              onClick={() => onJump(index)}
              onKeyDown={(event) => moveFocus(event, at)}
            >
              {title} <span>{index + 1}</span>
            </button>
          </li>
        ))}
      </ol>
    </Dialog>
  )
}
