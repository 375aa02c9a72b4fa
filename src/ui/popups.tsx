// The open state of menus and tooltips. It loads on first use: positioning and focus management are most of Radix's size.
import { Check } from 'lucide-react'
import * as DropdownMenu from 'radix-ui/dropdown-menu'
import * as Tooltip from 'radix-ui/tooltip'
import type { ReactNode } from 'react'
import { classNames } from './class-names.ts'
import { Kbd } from './kbd.tsx'
import { PopupLayer } from './popup-layer.tsx'
import './menu.css'
import './tooltip-layer.css'

export type MenuItem = {
  readonly name: string
  readonly label: string
  readonly icon?: ReactNode
  readonly keys?: string
  /** If set, the item is one of several choices. */
  readonly checked?: boolean
  readonly danger?: boolean
  readonly disabled?: boolean
  readonly onSelect: () => void
}

export function MenuPopup(props: {
  readonly anchor: HTMLElement
  readonly label: string
  readonly items: readonly MenuItem[]
  readonly align: 'start' | 'end'
  readonly onClose: () => void
}) {
  const { anchor, onClose } = props
  const closeAndRefocus = (): void => {
    anchor.focus()
    onClose()
  }
  return (
    <PopupLayer anchor={anchor}>
      {(standIn) => (
        <DropdownMenu.Root open modal={false} onOpenChange={onClose}>
          <DropdownMenu.Trigger asChild>
            <span style={standIn} aria-hidden="true" />
          </DropdownMenu.Trigger>
          <DropdownMenu.Content
            className="ui-menu"
            aria-label={props.label}
            aria-labelledby={undefined}
            align={props.align}
            sideOffset={4}
            collisionPadding={6}
            loop
            onCloseAutoFocus={(event) => event.preventDefault()}
            onEscapeKeyDown={closeAndRefocus}
            onInteractOutside={(event) => {
              // The button toggles the menu itself.
              if (event.target instanceof Node && anchor.contains(event.target)) event.preventDefault()
            }}
            onKeyDown={(event) => {
              // Letters select items here and must not reach the page's shortcuts.
              event.stopPropagation()
              if (event.key === 'Tab') closeAndRefocus()
            }}
          >
            {props.items.map((item) => (
              <DropdownMenu.Item
                key={item.name}
                {...(item.checked !== undefined && { role: 'menuitemradio', 'aria-checked': item.checked })}
                disabled={item.disabled ?? false}
                className={classNames('ui-menu-item', item.danger && 'is-danger')}
                onSelect={() => {
                  closeAndRefocus()
                  item.onSelect()
                }}
              >
                <span className="ui-menu-icon">{item.checked ? <Check /> : item.icon}</span>
                <span className="ui-menu-label">{item.label}</span>
                {item.keys && <Kbd keys={item.keys} />}
              </DropdownMenu.Item>
            ))}
          </DropdownMenu.Content>
        </DropdownMenu.Root>
      )}
    </PopupLayer>
  )
}

/** The text repeats an accessible name, so it is hidden from screen readers. */
export function TooltipPopup({ anchor }: { readonly anchor: HTMLElement }) {
  const { tooltip, tooltipKeys } = anchor.dataset
  return (
    <PopupLayer anchor={anchor}>
      {(standIn) => (
        <Tooltip.Provider disableHoverableContent>
          <Tooltip.Root open>
            <Tooltip.Trigger asChild>
              <span style={standIn} aria-hidden="true" />
            </Tooltip.Trigger>
            <Tooltip.Content
              className="ui-tooltip"
              side="bottom"
              sideOffset={6}
              collisionPadding={6}
              aria-hidden="true"
            >
              {tooltip}
              {tooltipKeys && <kbd className="ui-kbd">{tooltipKeys}</kbd>}
            </Tooltip.Content>
          </Tooltip.Root>
        </Tooltip.Provider>
      )}
    </PopupLayer>
  )
}
