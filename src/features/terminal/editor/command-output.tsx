import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from 'react'
import { terminalText } from '#src/i18n/panels/terminal.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import type { CommandOutput, EditorBuffer } from './editor-buffer.ts'
import { pressVimKey } from './vim.ts'

type Props = { readonly buffer: EditorBuffer; readonly output: CommandOutput }

/** What `:!cmd` prints, below the text. It has the keyboard until it is dismissed. */
export function CommandOutputPane({ buffer, output: { line, text, code } }: Props): ReactNode {
  const { vimKeys } = useText(terminalText)
  const log = useRef<HTMLPreElement>(null)
  const isRunning = code === undefined
  useLayoutEffect(() => {
    log.current?.focus()
  }, [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: new output scrolls to the end.
  useLayoutEffect(() => {
    if (log.current) log.current.scrollTop = log.current.scrollHeight
  }, [text, code])
  const leave = (): void => (isRunning ? buffer.file.cancelJob() : buffer.showOutput(undefined))
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey } = event
    if (!(isRunning ? ctrlKey && key === 'c' : ['Enter', 'Escape', ' ', ':'].includes(key))) return
    event.preventDefault()
    leave()
    if (key === ':') pressVimKey(buffer, key)
  }
  return (
    <div className="terminal-editor-output">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also with the keyboard. */}
      <pre translate="no" ref={log} role="log" aria-label={line} tabIndex={0} onKeyDown={onKeyDown}>
        {`:!${line}\n${text}${code ? `\nshell returned ${code}` : ''}`}
      </pre>
      <Button size="small" variant="quiet" onClick={leave}>
        <code>{isRunning ? '^C' : 'Enter'}</code> {isRunning ? vimKeys.interrupt : vimKeys.continue}
      </Button>
    </div>
  )
}
