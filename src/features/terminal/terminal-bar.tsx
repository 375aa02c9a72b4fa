import { CircleStop, Maximize2, Minimize2, Plus, X } from 'lucide-react'
import * as Tabs from 'radix-ui/tabs'
import { type ReactNode, useEffect, useRef } from 'react'
import { terminalText } from '../../i18n/panels/terminal.ts'
import { useText } from '../../i18n/text.ts'
import { runInTerminal } from '../../state/input/command-request.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { focusTab, hostOf, type TerminalTab, useTerminal } from './terminal-store.ts'
import { closeTab, openTab, screenOf } from './terminal-tabs.ts'

const suggestions = [
  'kubectl get nodes',
  'kubectl get pods -A',
  'kubectl create deployment web --image=nginx --replicas=3',
]

type Props = {
  readonly active: TerminalTab
  readonly isMaximized: boolean
  /** The Undo or Redo that is being replayed. */
  readonly move: 'undo' | 'redo' | undefined
  readonly onToggleSize: () => void
}

/** The row of tabs, first commands to try, and the tools of the active tab. */
export function TerminalBar({ active, isMaximized, move, onToggleSize }: Props): ReactNode {
  const text = useText(terminalText)
  const tabs = useTerminal((state) => state.tabs)
  const hasSuggestions = useCan('seeSuggestions')
  const list = useRef<HTMLDivElement>(null)
  const index = tabs.indexOf(active)
  useEffect(() => {
    const tab = list.current?.children[index]
    if (tab instanceof HTMLElement) list.current?.scrollTo({ left: tab.offsetLeft - 40 })
  }, [index])
  const interrupt = (): void => {
    screenOf(active.id)?.session.type('\x03')
    focusTab(active.id)
  }
  return (
    <div className="terminal-bar">
      <Tabs.List
        ref={list}
        className="terminal-tabs"
        aria-label={text.tabs}
        hidden={tabs.length === 1 && hostOf(active) === 'laptop'}
      >
        {tabs.map((tab, i) => (
          <Tabs.Trigger
            key={tab.id}
            translate="no"
            value={String(tab.id)}
            data-tooltip={tab.running.slice(0, 120) || undefined}
            onClick={() => focusTab(tab.id)}
            onAuxClick={(event) => event.button === 1 && closeTab(tab.id)}
            onKeyDown={(event) => event.key === 'Delete' && closeTab(tab.id)}
          >
            {i + 1}: {hostOf(tab)}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      <div className="terminal-welcome">
        {move && <span>{text.moving[move]}</span>}
        {!move && hasSuggestions && !tabs.some((tab) => tab.hasShell) && (
          <>
            <span>{text.welcome}</span>
            {suggestions.map((command) => (
              <Button
                key={command}
                size="small"
                className="terminal-try"
                aria-label={text.tryIt(command)}
                onClick={() => runInTerminal(command)}
              >
                <code>{command}</code>
              </Button>
            ))}
          </>
        )}
      </div>
      {!active.file && active.running !== '' && (
        <IconButton size="small" label={text.interrupt} icon={<CircleStop />} onClick={interrupt} />
      )}
      {(tabs.length > 1 || active.running !== '') && (
        <IconButton
          size="small"
          label={text.closeTab}
          keys="Alt Shift W"
          icon={<X />}
          onClick={() => closeTab(active.id)}
        />
      )}
      <IconButton size="small" label={text.newTab} keys="Alt Shift N" icon={<Plus />} onClick={openTab} />
      <IconButton
        size="small"
        label={isMaximized ? text.restore : text.maximize}
        keys="Alt Shift M"
        icon={isMaximized ? <Minimize2 /> : <Maximize2 />}
        onClick={onToggleSize}
      />
    </div>
  )
}
