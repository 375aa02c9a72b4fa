// The figure editor: samples, and a fence beside its result. It is made of the widget, the editor and the exports of the playground.
import { LayoutGrid, Moon, Sun } from 'lucide-react'
import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import { createRoot } from 'react-dom/client'
import { figureEditorText } from '../../src/i18n/panels/figure-editor.ts'
import { loadLanguage, useLanguage, useText } from '../../src/i18n/text.ts'
import { setPreference, useIsContrastHigh, useTheme } from '../../src/state/preferences.ts'
import { Button } from '../../src/ui/button.tsx'
import { followTranslation } from '../../src/ui/follow-translation.ts'
import { IconButton } from '../../src/ui/icon-button.tsx'
import { TooltipLayer } from '../../src/ui/tooltip-layer.tsx'
import { Gallery } from './gallery.tsx'
import { followAddress, usePlace } from './place.ts'
import { sampleFence, samples } from './samples.ts'
import { Workbench } from './workbench.tsx'
import './editor-page.css'

/** The first figure has the network and the CPU to itself for this long. */
const restMs = 8000

export function showEditorPage(root: HTMLElement): void {
  followAddress()
  followTranslation()
  createRoot(root).render(<EditorPage />)
  const { connection } = navigator as { connection?: { saveData?: boolean } }
  if (import.meta.env.PROD && 'serviceWorker' in navigator && !connection?.saveData) setTimeout(keepForOffline, restMs)
}

/** Unlike src/app/offline.ts, this needs none of the playground's code, and leaves it to the playground to offer updates. */
function keepForOffline(): void {
  const { serviceWorker } = navigator
  serviceWorker.register('./service-worker.js', { updateViaCache: 'none' }).catch(() => undefined)
  // Monaco is cached on use, and a first visit has loaded it before the service worker took control.
  serviceWorker.oncontrollerchange = () => {
    const argument = performance.getEntriesByType('resource').map(({ name }) => name)
    serviceWorker.controller?.postMessage({ type: 'used', argument })
  }
}

function EditorPage(): ReactNode {
  const text = useText(figureEditorText)
  const language = useLanguage()
  const theme = useTheme()
  const contrast = useIsContrastHigh() ? 'high' : 'normal'
  const { sample, text: own, moves } = usePlace()
  const written = own ?? (sample && sampleFence(sample, language))
  const question = sample && samples[sample].question[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => void Object.assign(document.documentElement.dataset, { theme, contrast }), [theme, contrast])
  useEffect(() => {
    document.title = [question, text.title, 'Wheelhouse'].filter(Boolean).join(' · ')
  }, [question, text])
  useEffect(() => {
    if (moves > 0) heading.current?.focus()
  }, [moves])
  const other = language === 'en' ? 'ko' : 'en'
  return (
    <div className="figure-page">
      <header>
        <a className="figure-home" href="./" aria-label={text.playground}>
          <img src="icon.svg" alt="" width={24} height={24} />
          <span>Wheelhouse</span>
        </a>
        <h1 ref={heading} tabIndex={-1}>
          {text.title}
        </h1>
        <p>{question}</p>
        {written !== undefined && (
          <a className="ui-button is-normal is-medium" href="#samples">
            <LayoutGrid aria-hidden="true" />
            {text.samples}
          </a>
        )}
        <Button
          variant="quiet"
          lang={other}
          onClick={() => {
            setPreference({ language: other })
            loadLanguage(other).catch(reportError)
          }}
        >
          {other === 'ko' ? '한국어' : 'English'}
        </Button>
        <IconButton
          label={theme === 'dark' ? text.lightTheme : text.darkTheme}
          icon={theme === 'dark' ? <Sun /> : <Moon />}
          onClick={() => setPreference({ theme: theme === 'dark' ? 'light' : 'dark' })}
        />
      </header>
      {written === undefined ? <Gallery /> : <Workbench key={moves} written={written} />}
      <TooltipLayer />
    </div>
  )
}
