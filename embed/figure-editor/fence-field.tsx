import { CircleX } from 'lucide-react'
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { figureEditorText } from '../../src/i18n/panels/figure-editor.ts'
import { useText } from '../../src/i18n/text.ts'
import type { FenceEditor } from './fence-editor.ts'
import { editFigure } from './place.ts'
import type { Problem } from './preview-frame.ts'

type Props = { readonly source: string; readonly problems: readonly Problem[] }

/** The fence and its mistakes. A plain field stands in until Monaco has loaded, which offline it may never do. */
export function FenceField({ source, problems }: Props): ReactNode {
  const text = useText(figureEditorText)
  const host = useRef<HTMLDivElement>(null)
  const field = useRef<HTMLTextAreaElement>(null)
  const [editor, setEditor] = useState<FenceEditor>()
  const latestSource = useEffectEvent(() => source)
  useEffect(() => {
    let created: FenceEditor | undefined
    let isGone = false
    const load = async (): Promise<void> => {
      if (document.documentElement.lang === 'ko') await import('monaco-editor/nls/lang/ko.js')
      const { createFenceEditor } = await import('./fence-editor.ts')
      if (isGone || !host.current) return
      created = createFenceEditor(host.current, field.current?.value ?? latestSource(), editFigure)
      // At once, because a key may arrive before the next render.
      if (field.current && field.current === document.activeElement) created.focusAt(field.current.selectionEnd)
      setEditor(created)
    }
    load().catch(() => undefined)
    return () => {
      isGone = true
      created?.dispose()
    }
  }, [])
  useEffect(() => editor?.setText(source), [editor, source])
  useEffect(() => editor?.setLabel(`${text.fence}. ${text.keyboardHint}`), [editor, text])
  useEffect(() => editor?.mark(problems), [editor, problems])
  const goTo = (line: number): void => {
    const offset = source.split('\n', line).join('\n').length
    editor?.focusAt(offset)
    field.current?.focus()
    field.current?.setSelectionRange(offset, offset)
  }
  return (
    <>
      <div className="fence-field" translate="no">
        <div ref={host} />
        {!editor && (
          <textarea
            ref={field}
            aria-label={text.fence}
            value={source}
            spellCheck={false}
            autoCapitalize="off"
            autoCorrect="off"
            onChange={({ target }) => editFigure(target.value)}
          />
        )}
      </div>
      <ul className="fence-problems" aria-label={text.problems} aria-live="polite">
        {problems.map(({ line, message }, index) => (
          <li key={index}>
            <button type="button" onClick={() => goTo(line ?? 1)}>
              <CircleX aria-hidden="true" />
              {message}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
