import { runScopeHandlers } from '@codemirror/view'
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { terminalText } from '#src/i18n/panels/terminal.ts'
import { useText } from '#src/i18n/text.ts'
import { dismissClosedEditor, reportClosedEditor } from '#src/state/input/closed-editors.ts'
import { can } from '#src/state/mode/use-can.ts'
import { usePreferences } from '#src/state/preferences.ts'
import { Button } from '#src/ui/button.tsx'
import type { EditedFile } from '../edited-file.ts'
import { hostOf, useTerminal } from '../terminal-store.ts'
import { CommandOutputPane } from './command-output.tsx'
import type { EditorBuffer } from './editor-buffer.ts'
import { openNano } from './nano.ts'
import { QuestionLine } from './question-line.tsx'
import { pressTypedAhead } from './typed-ahead.ts'
import { openVim, runVimCommand } from './vim.ts'
import './terminal-editor.css'

const buffers = new WeakMap<EditedFile, EditorBuffer>()

function bufferOf(file: EditedFile, host: string): EditorBuffer {
  const known = buffers.get(file)
  if (known) return known
  const buffer = (file.request.editor === 'nano' ? openNano : openVim)(file, host)
  buffers.set(file, buffer)
  file.onEnd = () => {
    if (file.isOpen && buffer.status.getState().isModified && can('undo')) reportUnlessReopened(buffer, host)
    buffer.view.destroy()
  }
  return buffer
}

/** A replay that still includes the editor's command opens it again within the same task, and it then recovers its draft. */
function reportUnlessReopened({ file: { path, savedText }, text }: EditorBuffer, host: string): void {
  setTimeout(() => {
    const { tabs } = useTerminal.getState()
    if (!tabs.some((tab) => hostOf(tab) === host && tab.file?.path === path && tab.file.savedText === savedText))
      reportClosedEditor({ host, path, text })
  })
}

/** The screen of vi, nano and kubectl edit. `host` names the machine or pod that has the file. */
export function TerminalEditor({ file, host }: { readonly file: EditedFile; readonly host: string }): ReactNode {
  const text = useText(terminalText)
  const buffer = bufferOf(file, host)
  const { isModified, position, mode, message, isError, question, output } = useStore(buffer.status)
  const hasOutput = output !== undefined
  const fontSize = usePreferences(({ terminalSize, scale }) => Math.round(terminalSize * scale))
  const focusRequests = useTerminal((state) => state.focusRequests)
  const body = useRef<HTMLDivElement>(null)
  const [attached, setAttached] = useState<EditorBuffer>()
  useLayoutEffect(() => {
    body.current?.replaceChildren(buffer.view.dom)
    buffer.view.dispatch({ scrollIntoView: true })
    // useStore subscribes in a passive effect, which a busy page can delay past the first keys, so that a prompt would
    // not open. This update makes React run that effect at once, before the editor takes the focus.
    setAttached(buffer)
  }, [buffer])
  // biome-ignore lint/correctness/useExhaustiveDependencies: each request moves the focus.
  useLayoutEffect(() => {
    // A widget that replays an editor must not take the focus from the page around it.
    if (attached !== buffer || question || hasOutput || !document.hasFocus())
      return // Vim's command line may have opened in place of a command's output.
    ;(buffer.view.dom.querySelector('input') ?? buffer.view).focus()
  }, [attached, buffer, question, hasOutput, focusRequests])
  useLayoutEffect(() => {
    const pane = body.current?.parentElement
    if (attached === buffer && pane) void pressTypedAhead(buffer, pane)
  }, [attached, buffer])
  useEffect(() => dismissClosedEditor({ host, path: buffer.file.path, text: buffer.text }), [buffer, host])
  useEffect(() => {
    // Ctrl+W searches in nano and deletes a word in Vim, but a page cannot stop it from closing the browser tab.
    const confirmLeaving = (event: Event): void => {
      if (buffer.isNano || buffer.isModified) event.preventDefault()
    }
    addEventListener('beforeunload', confirmLeaving)
    return () => removeEventListener('beforeunload', confirmLeaving)
  }, [buffer])

  return (
    <section
      className="terminal-editor"
      aria-label={text.editing(file.path)}
      onKeyDown={(event) => event.stopPropagation()}
      data-typing
    >
      <header>
        <code>{file.request.editor}</code>
        <strong title={file.path}>{file.path}</strong>
        <span role="status">
          {isModified ? text.editChanged : file.request.isNew && file.savedText === '' ? text.editNew : ''}
        </span>
      </header>
      <div
        className="terminal-editor-body"
        translate="no"
        ref={body}
        style={{ fontSize }}
        inert={question !== undefined || hasOutput}
      />
      {output && <CommandOutputPane buffer={buffer} output={output} />}
      <div className="terminal-editor-status">
        <span role="status" className={isError && mode === '' ? 'is-error' : undefined}>
          {mode === '' ? message : `-- ${mode} --`}
        </span>
        <span>{position}</span>
      </div>
      <footer inert={hasOutput}>
        {question ? (
          <QuestionLine key={question.label} question={question} />
        ) : buffer.isNano ? (
          <NanoKeys buffer={buffer} />
        ) : (
          <VimKeys buffer={buffer} />
        )}
      </footer>
    </section>
  )
}

function VimKeys({ buffer }: { readonly buffer: EditorBuffer }): ReactNode {
  const { vimKeys } = useText(terminalText)
  return (
    <>
      <KeyButton keys="i" label={vimKeys.insert} onClick={() => runVimCommand(buffer, 'startinsert')} />
      <KeyButton keys="Esc" label={vimKeys.normal} onClick={() => runVimCommand(buffer)} />
      <KeyButton keys="u" label={vimKeys.undo} onClick={() => runVimCommand(buffer, 'undo')} />
      <KeyButton keys=":w" label={vimKeys.save} onClick={() => runVimCommand(buffer, 'w')} />
      <KeyButton keys=":wq" label={vimKeys.saveAndQuit} onClick={() => runVimCommand(buffer, 'wq')} />
      <KeyButton keys=":q!" label={vimKeys.discard} onClick={() => runVimCommand(buffer, 'q!')} />
    </>
  )
}

const nanoShortcuts = [
  ['g', 'help'],
  ['o', 'writeOut'],
  ['x', 'exit'],
  ['f', 'search'],
  ['\\', 'replace'],
  ['k', 'cut'],
  ['u', 'paste'],
  ['/', 'goToLine'],
] as const

function NanoKeys({ buffer: { view } }: { readonly buffer: EditorBuffer }): ReactNode {
  const { nanoKeys } = useText(terminalText)
  const press = (key: string): void => {
    view.focus()
    runScopeHandlers(view, new KeyboardEvent('keydown', { key, ctrlKey: true }), 'editor')
  }
  return nanoShortcuts.map(([key, name]) => (
    <KeyButton key={key} keys={`^${key.toUpperCase()}`} label={nanoKeys[name]} onClick={() => press(key)} />
  ))
}

function KeyButton(props: { readonly keys: string; readonly label: string; readonly onClick: () => void }): ReactNode {
  return (
    <Button size="small" variant="quiet" onClick={props.onClick}>
      <code>{props.keys}</code> {props.label}
    </Button>
  )
}
