import { X } from 'lucide-react'
import { Popover } from 'radix-ui'
import { type ReactNode, useState } from 'react'
import { actionText } from '../i18n/bundled/actions.ts'
import { useText } from '../i18n/text.ts'
import { currentCluster } from '../state/cluster/cluster-store.ts'
import { targetKey } from '../state/views/selection.ts'
import { IconButton } from '../ui/icon-button.tsx'
import { PopupLayer } from '../ui/popup-layer.tsx'
import { MenuPopup } from '../ui/popups.tsx'
import { ActionBar, menuItems } from './action-bar.tsx'
import { type OpenPopup, showActions, useActionPopup } from './action-popup-store.ts'
import type { DirectAction } from './direct-action.ts'
import { runAction } from './run-action.ts'
import { objectOf } from './table/actions-of.ts'
import { useActions } from './use-actions.ts'

const cardHeightPx = 145

/** The height that a card leaves free at the bottom of the window for the request chart and the caption, if it then still fits beside `box`. */
function captionClearance(box: DOMRect): number {
  const bars = [...document.querySelectorAll('.diagram-bar, .traffic.is-slim')].map((bar) =>
    bar.getBoundingClientRect(),
  )
  const top = Math.min(innerHeight, ...bars.filter(({ height }) => height > 0).map((bar) => bar.top))
  return top > box.top && Math.max(box.top, top - box.bottom) > cardHeightPx ? Math.max(0, innerHeight - top) : 0
}

/** A card is as wide as a phone's picture, so it opens over the lesson's text below, if that is shown. */
function phoneAnchor(): DOMRect | undefined {
  const panel = document.querySelector('.phone-workspace .lesson')?.getBoundingClientRect()
  return panel && Math.min(panel.top, panel.height) > cardHeightPx
    ? new DOMRect(panel.x, panel.y - 4, panel.width, 0)
    : undefined
}

/** The card or the menu beside a target. `root` gets the focus back. */
export function ActionPopup({ popup, root }: { readonly popup: OpenPopup; readonly root: HTMLElement }): ReactNode {
  const text = useText(actionText)
  const { target, box, form } = popup
  const { actions, receipt } = useActions(target)
  // The title outlasts an object that is deleted.
  const [object] = useState(() => objectOf(target, currentCluster()))
  const [anchor] = useState(phoneAnchor)
  const [reserved] = useState(() => (anchor ? 0 : captionClearance(box)))
  const name = object?.name ?? targetKey(target).replace(/.*[:/]/, '')
  const close = (): void => {
    if (useActionPopup.getState().popup === popup) showActions(undefined)
  }
  const leave = (): void => {
    root.focus({ preventScroll: true })
    close()
  }
  const choose = (action: DirectAction): void => {
    if (!('prompt' in action)) void runAction(targetKey(target), action)
    if (!('open' in action || 'opensTab' in action))
      showActions({ target, box, form: 'card', takesFocus: true, asked: 'prompt' in action ? action.name : '' })
  }
  if (actions.length === 0 && !receipt) return null
  if (form === 'menu')
    return (
      <MenuPopup
        anchor={root}
        box={box}
        label={text.of(name)}
        align="start"
        items={menuItems(actions, choose)}
        onClose={close}
      />
    )
  return (
    <PopupLayer anchor={root} box={anchor ?? box}>
      {(standIn) => (
        <Popover.Root open onOpenChange={close}>
          <Popover.Anchor style={standIn} />
          <Popover.Content
            className="action-card"
            aria-label={text.of(name)}
            align="end"
            sideOffset={7}
            collisionPadding={{ top: 6, right: 6, bottom: 6 + reserved, left: 6 }}
            onOpenAutoFocus={(event) => {
              event.preventDefault()
              const card = event.target as HTMLElement
              if (popup.takesFocus) (card.querySelector('input') ?? card).focus({ preventScroll: true })
            }}
            onCloseAutoFocus={(event) => event.preventDefault()}
            onFocusOutside={(event) => {
              // Selecting can move the focus. Only typing elsewhere or a dialog closes the card.
              if (!(event.target as Element).closest('input, textarea, dialog, [contenteditable]'))
                event.preventDefault()
            }}
            onEscapeKeyDown={leave}
          >
            <header>
              <p>
                {object?.kind} <strong>{name}</strong>
              </p>
              <IconButton size="small" label={text.close} icon={<X />} onClick={leave} />
            </header>
            <ActionBar target={target} asked={popup.asked} onLeave={leave} />
          </Popover.Content>
        </Popover.Root>
      )}
    </PopupLayer>
  )
}
