import { type ReactNode, useState } from 'react'
import type { MenuItem } from './popups.tsx'
import { usePopups } from './use-popups.ts'

/** A button that opens a list of commands. */
export function Menu(props: {
  readonly label: string
  readonly icon?: ReactNode
  /** The text on the button. Without it, the label names the button. */
  readonly children?: ReactNode
  readonly items: readonly MenuItem[]
  readonly className?: string
  readonly align?: 'start' | 'end'
}) {
  const [anchor, setAnchor] = useState<HTMLElement>()
  const popups = usePopups(anchor !== undefined)
  return (
    <>
      <button
        type="button"
        className={props.className ?? (props.children ? 'ui-button is-quiet is-medium' : 'ui-icon-button')}
        aria-haspopup="menu"
        aria-expanded={anchor !== undefined}
        aria-label={props.children ? undefined : props.label}
        data-tooltip={anchor ? undefined : props.label}
        onClick={(event) => setAnchor(anchor ? undefined : event.currentTarget)}
      >
        {props.icon}
        {props.children && <span className="sr-only">{props.label}</span>}
        {props.children}
      </button>
      {anchor && popups && (
        <popups.MenuPopup
          anchor={anchor}
          label={props.label}
          items={props.items}
          align={props.align ?? 'start'}
          onClose={() => setAnchor(undefined)}
        />
      )}
    </>
  )
}
