// The screen of one terminal tab: xterm with a session behind it.

import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { type ITheme, Terminal } from '@xterm/xterm'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { openInBrowser } from '../../state/input/browser-request.ts'
import { useEditor } from '../../state/input/editor.ts'
import { takeHeldKeys } from '../../state/input/held-keys.ts'
import { isClusterUrl } from './is-cluster-url.ts'
import { bufferKeys } from './key-buffer.ts'
import '@xterm/xterm/css/xterm.css'
import type { TerminalId } from '#workers/contract/terminal.ts'
import { setTypedAhead } from '../../bridge/typed-ahead.ts'
import { terminalText } from '../../i18n/panels/terminal.ts'
import { textOf } from '../../i18n/text.ts'
import { latinKey } from '../../state/input/shortcut-key.ts'
import { can } from '../../state/mode/use-can.ts'
import { isMotionReduced } from '../../state/preferences.ts'
import { reportTerminalFull } from '../../state/terminal-room.ts'
import { announce, prepareAnnouncements } from '../../ui/announce.ts'
import { followTheme } from '../../ui/token-colours.ts'
import { connectSession } from './connect-session.ts'
import { handleInputMethod } from './input-method.ts'
import { nameLinks } from './name-links.ts'
import { OutputSpeech } from './output-speech.ts'
import { readTranscript } from './read-transcript.ts'
import { scrollByTouch } from './scroll-by-touch.ts'
import { sourceLinks } from './source-links.ts'
import { columnsFor } from './table-width.ts'
import type { TerminalSession } from './terminal-session.ts'
import { activeTab, focusTab, followPicture, openSearch, openTranscript, ringBell } from './terminal-store.ts'

export type TerminalScreen = {
  readonly session: TerminalSession
  /** Mounts the terminal in an element; the returned function detaches it. */
  attach(host: HTMLElement): () => void
  setLabel(label: string): void
  setFontSize(px: number): void
  transcript(): string
  focus(): void
  /** Searches for text; returns false if it is not found. */
  find(text: string, direction: 'next' | 'previous'): boolean
  endFind(): void
  dispose(): void
}

/** On a Mac, Option types characters. Those of Option+B, F, D and period in the US layout edit the line, as with Alt. */
const metaKeys: Readonly<Record<string, string>> = { '∫': 'b', ƒ: 'f', '∂': 'd', '≥': '.' }

/** The width follows the output once that has paused. */
const fitDelayMs = 30
const scrollStepPx = 160

export function createScreen(id: TerminalId, onExit: () => boolean): TerminalScreen {
  const terminal = new Terminal({
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--font-code'),
    lineHeight: 1.1,
    scrollback: 5000,
    cursorBlink: !isMotionReduced(),
    cursorStyle: 'bar',
    cursorWidth: 2,
    drawBoldTextInBrightColors: false,
    minimumContrastRatio: 4.5,
    allowProposedApi: true,
  })
  const fit = new FitAddon()
  const search = new SearchAddon()
  for (const addon of [fit, search, new Unicode11Addon(), new WebLinksAddon(openLink)]) terminal.loadAddon(addon)
  for (const links of [sourceLinks, nameLinks]) terminal.registerLinkProvider(links(terminal))
  terminal.unicode.activeVersion = '11'
  prepareAnnouncements()
  const speech = new OutputSpeech(
    (spoken) => activeTab()?.id === id && announce(spoken),
    () => textOf(terminalText).speech,
  )
  const session = connectSession(
    id,
    {
      write: (bytes) => terminal.write(bytes),
      columns: () => terminal.cols,
      clear: () => terminal.write('\x1b[H\x1b[2J\x1b[3J'),
      bell: () => ringBell(),
    },
    {
      speech,
      onEdit: (file) => {
        const { activeElement } = document
        const hadFocus =
          document.hasFocus() && (activeElement === document.body || activeElement?.closest('.terminal-editor'))
        if (!file && holder.isConnected && hadFocus) focusTab(id)
      },
      onExit,
    },
  )
  const holder = document.createElement('div')
  holder.className = 'terminal-holder'
  holder.translate = false
  let stopFollowingTheme: (() => void) | undefined

  const keyboard = bufferKeys(session)
  const type = (data: string): void => {
    followPicture(false)
    keyboard.type(data)
  }
  terminal.onData(type)
  holder.addEventListener('focusin', () => {
    for (const data of takeHeldKeys()) type(data)
  })
  terminal.onResize(() => session.draw())
  terminal.attachCustomKeyEventHandler((event) => handlesKey(event, terminal, session))
  // Bracketed paste distinguishes pasted text from typed text.
  terminal.write('\x1b[?2004h')
  session.draw()
  const fitIn = () => {
    const size = holder.clientHeight === 0 ? undefined : fit.proposeDimensions()
    if (size === undefined) return
    const columns = columnsFor(terminal.buffer.active, size.cols)
    const isWide = columns > size.cols
    holder.classList.toggle('is-wide', isWide)
    // The horizontal scrollbar takes the last row.
    terminal.resize(columns, size.rows - Number(isWide))
    placeScrollbar()
  }
  const placeScrollbar = (): void =>
    holder.style.setProperty('--hidden-width', `${holder.scrollWidth - holder.clientWidth - holder.scrollLeft}px`)
  holder.addEventListener('scroll', placeScrollbar)
  let fitting: ReturnType<typeof setTimeout> | undefined
  terminal.onWriteParsed(() => {
    clearTimeout(fitting)
    fitting = setTimeout(() => {
      fitIn()
      if (terminal.buffer.active.baseY > 0) reportTerminalFull()
    }, fitDelayMs)
  })
  const resizing = new ResizeObserver(fitIn)

  return {
    session,
    attach(host) {
      host.append(holder)
      if (!stopFollowingTheme) {
        terminal.open(holder)
        handleInputMethod(terminal)
        scrollByTouch(terminal)
        stopFollowingTheme = followTheme((_, colour) => {
          terminal.options.theme = themeOf(colour)
        })
        fitIn()
      }
      // xterm.js pauses until it sees that it is visible. Resized before that, it keeps its old scroll range and stops following the output.
      const showing = new IntersectionObserver((entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) resizing.observe(host)
      })
      showing.observe(host)
      return () => {
        showing.disconnect()
        resizing.disconnect()
        holder.remove()
      }
    },
    setLabel(label) {
      terminal.textarea?.setAttribute('aria-label', label)
      Terminal.strings.promptLabel = label
    },
    setFontSize(px) {
      if (terminal.options.fontSize === px) return
      terminal.options.fontSize = px
      fitIn()
    },
    transcript: () => readTranscript(terminal.buffer.active),
    focus: () => terminal.focus(),
    find: (text, direction) => (direction === 'next' ? search.findNext(text) : search.findPrevious(text)),
    dispose() {
      clearTimeout(fitting)
      keyboard.dispose()
      speech.stop()
      setTypedAhead(id, false)
      stopFollowingTheme?.()
      holder.remove()
      terminal.dispose()
    },
    endFind() {
      search.clearDecorations()
      terminal.clearSelection()
    },
  }
}

/** Leaves some keys to the browser: Tab to move focus out, copying a selection, and pasting. */
function handlesKey(event: KeyboardEvent, terminal: Terminal, session: TerminalSession): boolean {
  const isModified = event.ctrlKey || event.metaKey
  if (event.key === 'Tab') return !(event.shiftKey || (session.isEmpty && !isModified && !event.altKey))
  if (event.metaKey) return false
  const take = (perform: () => void): false => {
    if (event.type === 'keydown') perform()
    event.preventDefault()
    return false
  }
  if (event.key === 'F2') return take(openTranscript)
  const step = event.shiftKey && !isModified && { ArrowLeft: -scrollStepPx, ArrowRight: scrollStepPx }[event.key]
  if (step) return take(() => terminal.element?.parentElement?.scrollBy(step, 0))
  const meta = event.altKey && metaKeys[event.key]
  if (meta) return take(() => terminal.input(`\x1b${meta}`))
  // Windows reports AltGr as Ctrl and Alt.
  if (!event.ctrlKey || event.altKey) return true
  const key = latinKey(event).toLowerCase()
  if (key === 'v') return false
  if (key === 'c' && (event.shiftKey || terminal.hasSelection())) return false
  return key === 'f' && event.shiftKey ? take(openSearch) : true
}

function openLink(_: MouseEvent, uri: string): void {
  if (!isClusterUrl(uri, currentCluster().objects.values())) window.open(uri, '_blank', 'noopener,noreferrer')
  else if (useEditor.getState().hasWorkspace && can('seeCluster')) openInBrowser(uri)
}

function themeOf(colour: (token: string) => string): ITheme {
  return {
    background: colour('panel'),
    foreground: colour('ink'),
    cursor: colour('accent'),
    cursorAccent: colour('panel'),
    selectionBackground: `${colour('accent').slice(0, 7)}44`,
    scrollbarSliderBackground: `${colour('line-strong').slice(0, 7)}66`,
    scrollbarSliderHoverBackground: `${colour('line-strong').slice(0, 7)}99`,
    scrollbarSliderActiveBackground: `${colour('line-strong').slice(0, 7)}cc`,
    black: colour('ink'),
    red: colour('danger'),
    green: colour('success'),
    yellow: colour('warning'),
    blue: colour('message-read'),
    magenta: colour('message-watch'),
    cyan: colour('message-cri'),
    white: colour('ink-2'),
    brightBlack: colour('ink-3'),
  }
}
