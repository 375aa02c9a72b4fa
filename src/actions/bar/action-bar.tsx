import { type ReactNode, useEffect, useRef, useState } from 'react'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { useSelection } from '../../state/views/selection.ts'
import { announceChanges } from '../../ui/announce.ts'
import { nextFrame } from '../../ui/next-frame.ts'
import type { BarContent } from './bar-content.tsx'
import { setNoticeSlot, useBar } from './bar-store.ts'
import './action-bar.css'

const gestures = ['pointerover', 'pointerdown', 'pointerup', 'pointercancel', 'focusin', 'keydown', 'contextmenu']

/** `hint` replaces the invitation to select something. `mayHaveProblems` loads the code that counts and marks them. */
type Props = { readonly controls?: ReactNode; readonly hint?: string | undefined; readonly mayHaveProblems?: boolean }

/** The bar under the picture: the selection, its actions, and their commands and results. Its height never changes. */
export function ActionBar(props: Props): ReactNode {
  return useCan('act') && <Bar {...props} />
}

function Bar({ controls, hint, mayHaveProblems = false }: Props): ReactNode {
  const text = useText(commonText)
  const [bar, setBar] = useState<HTMLElement | null>(null)
  const [resultSlot, setResultSlot] = useState<HTMLElement | null>(null)
  const hasSelection = useSelection(({ target }) => target !== undefined)
  useEffect(() => announceChanges(resultSlot), [resultSlot])
  const root = bar?.parentElement
  const { Content, early } = useContent(root, mayHaveProblems)
  const invitation = <p className="bar-invitation">{hint || text.selectHint}</p>
  return (
    <section
      ref={setBar}
      className="action-bar"
      aria-label={text.actionBar}
      data-has-selection={hasSelection || undefined}
    >
      <div className="bar-grid">
        {Content && root && resultSlot ? (
          <Content resultSlot={resultSlot} root={root} early={early} invitation={invitation} />
        ) : (
          invitation
        )}
        <div className="bar-status">
          <div ref={setResultSlot} className="bar-result" />
          <div ref={setNoticeSlot} className="bar-notices" role="status" aria-atomic="false" />
        </div>
        <div className="bar-controls">{controls}</div>
      </div>
    </section>
  )
}

/** The code loads when people first reach for the picture. `early` is a request for the context menu that came before it. */
function useContent(
  root: HTMLElement | null | undefined,
  isWanted: boolean,
): {
  Content: typeof BarContent | undefined
  early: { current: Event | undefined }
} {
  const [Content, setContent] = useState<typeof BarContent>()
  const early = useRef<Event>(undefined)
  const hasSubject = useBar(({ subject }) => subject !== undefined)
  const isNeeded = useSelection(({ target }) => target !== undefined) || hasSubject || isWanted
  useEffect(() => {
    if (!root || Content) return
    const listening = new AbortController()
    // After a failed download, the next gesture tries again.
    const load = (): void =>
      void import('./bar-content.tsx').then(
        (module) => setContent(() => module.BarContent),
        () => undefined,
      )
    const onGesture = (event: Event): void => {
      if (event.type === 'contextmenu') event.preventDefault()
      const isMenuKey = event instanceof KeyboardEvent && event.altKey && event.key === 'Enter'
      // A finger cannot hover, so its first long press begins before the code has loaded.
      if (isMenuKey || event.type === 'contextmenu' || event.type === 'pointerdown') early.current = event
      else if (/^pointer(up|cancel)$/.test(event.type) && early.current?.type === 'pointerdown')
        early.current = undefined
      // Requesting its many files would delay the gesture's own frame.
      void nextFrame().then(load)
    }
    if (isNeeded) load()
    for (const type of gestures) root.addEventListener(type, onGesture, { capture: true, signal: listening.signal })
    return () => listening.abort()
  }, [root, Content, isNeeded])
  return { Content, early }
}
