import * as Tabs from 'radix-ui/tabs'
import {
  type KeyboardEvent,
  lazy,
  type ReactNode,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import { withoutCredentials } from '#common/recording/credentials.ts'
import { useClusterSwitch } from '../../bridge/cluster-switch.ts'
import { terminalText } from '../../i18n/panels/terminal.ts'
import { useText } from '../../i18n/text.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { takeHeldKeys } from '../../state/input/held-keys.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { usePageLayout } from '../../state/mode/use-can.ts'
import { usePreferences } from '../../state/preferences.ts'
import { takeRequests, useRequestHandler } from '../../state/requests.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { useUndo } from '../../state/time/undo.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { announceText } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { classNames } from '../../ui/class-names.ts'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'
import { ToolbarSlot } from '../../ui/toolbar-slot.ts'
import { whenIdle } from '../../ui/when-idle.ts'
import { TerminalBar } from './terminal-bar.tsx'
import type { TerminalScreen } from './terminal-screen.ts'
import { TerminalSearch } from './terminal-search.tsx'
import {
  activeTab,
  focusTab,
  followPicture,
  hostOf,
  openSearch,
  openTranscript,
  selectTab,
  type TerminalTab,
  useTerminal,
} from './terminal-store.ts'
import { closeTab, logIn, openTab, runRequest, screenOf, selectNeighbor, startTerminals } from './terminal-tabs.ts'
import { useMaximized } from './use-maximized.ts'
import './terminal-panel.css'

const TerminalEditor = lazy(async () => ({ default: (await import('./editor/terminal-editor.tsx')).TerminalEditor }))

const TerminalTranscript = lazy(async () => ({
  default: (await import('./terminal-transcript.tsx')).TerminalTranscript,
}))

type Footer = { readonly footer?: ReactNode }

/** Tabs with a shell each. */
export function TerminalPanel({ footer }: Footer): ReactNode {
  const text = useText(terminalText)
  const tab = useTerminal(activeTab)
  const screen = tab && screenOf(tab.id)
  // An editor of the cluster that is being left must not take the keys that are meant for the next.
  const isLeaving = useClusterSwitch((state) => state.isLeaving)
  useEffect(() => void start(), [])
  // Enter masks the line for storage, with many patterns that compile on first use.
  useEffect(() => whenIdle(() => withoutCredentials('kubectl')), [])
  return tab && screen ? (
    <Panel tab={isLeaving ? { ...tab, file: undefined } : tab} screen={screen} footer={footer} />
  ) : (
    <p className="panel-note">{text.loading}</p>
  )
}

/** Runs the waiting commands while the panel is not shown. */
export async function runInBackground(): Promise<void> {
  await start()
  for (const request of takeRequests('command')) runRequest(request)
}

function start(): Promise<void> {
  // xterm measures its cells once, so the font has to be there first.
  const font = getComputedStyle(document.documentElement).getPropertyValue('--font-code')
  return document.fonts.load(`1em ${font}`).then(startTerminals, startTerminals)
}

type Props = { readonly tab: TerminalTab; readonly screen: TerminalScreen }

function Panel({ tab, screen, footer }: Props & Footer): ReactNode {
  const text = useText(terminalText)
  const panel = useRef<HTMLDivElement>(null)
  const isPaused = usePlayback((playback) => !playback.playing)
  // The dock is too low for a file, so editors open maximized until the user restores one.
  const [maximized, setMaximized] = useState({ shell: false, editor: true })
  // An editor that was left open must not cover a review's replay.
  const isPast = usePlayback((playback) => playback.isPast)
  const isReplaying = usePageLayout('instructions') === 'lesson' && isPast
  const isMaximized = maximized.shell || (tab.file !== undefined && maximized.editor && !isReplaying)
  useMaximized(panel, isMaximized)
  // In this order, because a command may select another tab.
  useRequestHandler('terminalFocus', (reason) => {
    const isAtQuestion = screen.session.isAtQuestion && !useClusterSwitch.getState().isLeaving
    // A stray letter would be a command to vi, or part of a password.
    if (reason === 'redirected' && (tab.file || isAtQuestion)) takeHeldKeys()
    focusTab(tab.id)
  })
  useRequestHandler('command', runRequest)
  useRequestHandler('terminalTool', (tool) => {
    if (tab.file) return
    if (tool === 'find') return openSearch()
    if (tool === 'transcript') return openTranscript()
    screen.session.type('\x0c')
    focusTab(tab.id)
  })
  const login = useLesson((lesson) => lesson.login)
  useEffect(() => {
    if (login) logIn(tab.id)
  }, [login, tab.id])
  useEffect(
    () =>
      // Make way for a panel that the user asks for.
      useWorkspace.subscribe(({ phone }, before) => {
        if (phone !== before.phone && phone !== 'terminal') setMaximized((sizes) => ({ ...sizes, shell: false }))
      }),
    [],
  )
  const toggleSize = (): void => {
    setMaximized(tab.file ? { shell: false, editor: !isMaximized } : { ...maximized, shell: !isMaximized })
    focusTab(tab.id)
  }
  const onShortcut = (event: KeyboardEvent): void => {
    const shortcuts: Readonly<Record<string, () => unknown>> = {
      KeyN: openTab,
      KeyW: () => closeTab(tab.id),
      KeyM: toggleSize,
      ArrowLeft: () => selectNeighbor(-1),
      ArrowRight: () => selectNeighbor(1),
    }
    const perform = event.altKey && event.shiftKey && !event.ctrlKey && shortcuts[event.code]
    if (!perform) return
    event.preventDefault()
    event.stopPropagation()
    perform()
  }
  const isStarting = useConnection(({ connection }) => connection.phase === 'starting')
  const move = useUndo(({ last }) => (isStarting && last?.change ? last.direction : undefined))
  const toolbar = useContext(ToolbarSlot)
  const bar = <TerminalBar active={tab} isMaximized={isMaximized} move={move} onToggleSize={toggleSize} />
  return (
    <Tabs.Root
      ref={panel}
      className={classNames('terminal-panel', isMaximized && 'is-maximized', move && 'is-outdated')}
      data-running={tab.running}
      value={String(tab.id)}
      onValueChange={(id) => selectTab(Number(id))}
      onKeyDownCapture={onShortcut}
    >
      {toolbar && !isMaximized ? createPortal(bar, toolbar) : bar}
      <Body tab={tab} screen={screen} />
      {tab.running !== '' && isPaused && (
        <p className="terminal-paused" ref={announceText}>
          {text.paused}
        </p>
      )}
      {!tab.file && footer}
      {!tab.file && <KeyRow screen={screen} />}
    </Tabs.Root>
  )
}

function Body({ tab: { id, file, running }, screen }: Props): ReactNode {
  const text = useText(terminalText)
  const host = useRef<HTMLDivElement>(null)
  const { isSearching, hasTranscript, bells, focusRequests } = useTerminal()
  // In a talk, 24 px on a 1080p screen.
  const minFontSize = usePageLayout('workspace') === 'slides' ? innerHeight / 45 : 0
  const fontSize = usePreferences(({ terminalSize, scale }) => Math.round(Math.max(minFontSize, terminalSize * scale)))
  const handledRequests = useRef(focusRequests)
  useLayoutEffect(() => screen.setFontSize(fontSize), [screen, fontSize])
  useLayoutEffect(() => (host.current ? screen.attach(host.current) : undefined), [screen])
  useEffect(() => screen.setLabel(text.input), [screen, text])
  useLayoutEffect(() => {
    if (handledRequests.current !== focusRequests && !file) screen.focus()
    handledRequests.current = focusRequests
  }, [screen, file, focusRequests])
  return (
    <Tabs.Content value={String(id)} className="terminal-body" tabIndex={-1}>
      <div className="terminal-host" ref={host} data-typing />
      {bells > 0 && <span key={bells} className="terminal-bell" aria-hidden="true" />}
      {file && (
        <LazyBoundary key={id} onError={() => file.quit(1)}>
          <TerminalEditor file={file} host={hostOf({ running })} />
        </LazyBoundary>
      )}
      {isSearching && <TerminalSearch screen={screen} closeLabel={text.searchClose} />}
      {hasTranscript && (
        <LazyBoundary>
          <TerminalTranscript screen={screen} onClose={() => focusTab(id)} />
        </LazyBoundary>
      )}
    </Tabs.Content>
  )
}

const keys = [
  ['Tab', '\t'],
  ['Ctrl C', '\x03'],
  ['Ctrl D', '\x04'],
  ['↑', '\x1b[A'],
  ['↓', '\x1b[B'],
  ['←', '\x1b[D'],
  ['→', '\x1b[C'],
] as const

/** Keys that a touch keyboard lacks; shown on touch screens. */
function KeyRow({ screen }: Pick<Props, 'screen'>): ReactNode {
  return (
    <fieldset className="terminal-keys">
      <legend className="sr-only">{useText(terminalText).keys}</legend>
      {keys.map(([name, bytes]) => (
        <Button
          key={name}
          // The terminal keeps the focus, without which a figure hides this row.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => {
            followPicture(false)
            screen.session.type(bytes)
            screen.focus()
          }}
        >
          {name}
        </Button>
      ))}
    </fieldset>
  )
}
