import * as Radix from 'radix-ui/tabs'
import type { ReactNode } from 'react'
import { answerPress } from './answer-press.ts'
import './tabs.css'

export type Tab<Name extends string = string> = {
  readonly name: Name
  readonly label: string
  readonly icon?: ReactNode
  readonly badge?: ReactNode
}

/** A row of tabs with the panel of the chosen one below. Arrow keys move between tabs. */
export function Tabs<Name extends string>(props: {
  readonly label: string
  readonly tabs: readonly Tab<Name>[]
  readonly selected: Name
  readonly onSelect: (name: Name) => void
  /** Replaces `onSelect` for a click, Enter or Space, but not for the arrow keys. */
  readonly onActivate?: (name: Name) => void
  /** Right after the tabs. */
  readonly after?: ReactNode
  /** Beside the tabs, at the end of the row. */
  readonly aside?: ReactNode
  /** The panel; nothing when it is collapsed. */
  readonly children?: ReactNode
  /** Names a selected panel that has no tab. */
  readonly panelLabel?: string | undefined
  /** Of the row of tabs. With `none`, the panel is a plain element, which stays in place when the row returns. */
  readonly position?: 'top' | 'bottom' | 'none'
}) {
  const { position = 'top' } = props
  const strip = (
    <div className="ui-tabs-row">
      <Radix.List aria-label={props.label} className="ui-tabs-list">
        {props.tabs.map((tab) => (
          <Radix.Trigger
            key={tab.name}
            value={tab.name}
            data-tab={tab.name}
            className="ui-tab"
            {...((tab.name !== props.selected || !props.children) && { 'aria-controls': undefined })}
            // Radix reports only changes, but a click on the selected tab opens a collapsed panel.
            onClick={({ currentTarget }) => {
              const activate = (): void => (props.onActivate ?? props.onSelect)(tab.name)
              // Opening the panel lays out the page again.
              if (props.children) activate()
              else answerPress(currentTarget, activate)
            }}
            // Select on release: opening a panel on press would move the tab away from under the pointer.
            onMouseDown={(event) => event.preventDefault()}
            onMouseUp={(event) => event.currentTarget.focus()}
          >
            {tab.icon}
            <span>{tab.label}</span>
            {tab.badge}
          </Radix.Trigger>
        ))}
      </Radix.List>
      {props.after}
      {props.aside && <div className="ui-tabs-aside">{props.aside}</div>}
    </div>
  )
  return (
    <Radix.Root
      className={props.children ? 'ui-tabs' : 'ui-tabs is-collapsed'}
      value={props.selected}
      onValueChange={(name) => props.onSelect(name as Name)}
    >
      {position === 'top' && strip}
      {props.children && (
        <Radix.Content
          value={props.selected}
          tabIndex={undefined}
          className="ui-tabs-panel"
          {...(props.panelLabel && { 'aria-label': props.panelLabel, 'aria-labelledby': undefined })}
          {...(position === 'none' && { role: undefined, 'aria-labelledby': undefined })}
        >
          {props.children}
        </Radix.Content>
      )}
      {position === 'bottom' && strip}
    </Radix.Root>
  )
}
