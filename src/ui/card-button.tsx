import { type ComponentProps, type ReactNode, useId } from 'react'

type Props = ComponentProps<'button'> & {
  /** False where it shows only a sign or a color. */
  readonly hasText?: boolean
}

const pauseId = 'card-pause'
const textStyle = { display: 'contents' }

/**
 * A button that shows an abbreviation. Its accessible name is `aria-label`, which says in full what it is, and then the text
 * that it shows, which is what a user of voice control says (WCAG 2.5.3). The browser joins them, so they cannot drift apart.
 * Each piece of that text must include a space that separates it from the next.
 */
export function CardButton({ hasText = true, children, ...button }: Props): ReactNode {
  const textId = useId()
  const id = button.id ?? `${textId}button`
  const isJoined = hasText && button['aria-label'] !== undefined
  return (
    <button
      type="button"
      translate="no"
      {...button}
      id={id}
      aria-labelledby={isJoined ? `${id} ${pauseId} ${textId}` : undefined}
    >
      {isJoined ? (
        <span id={textId} style={textStyle}>
          {children}
        </span>
      ) : (
        children
      )}
    </button>
  )
}

/** Makes a screen reader pause between the two parts of a card's name. A picture of cards has it once. */
export function CardPause(): ReactNode {
  return (
    <span id={pauseId} hidden>
      ,
    </span>
  )
}
