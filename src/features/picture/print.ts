// The diagram on paper: as a drawing that takes the width of the sheet, in the light theme when there is time to change it.
import { currentText } from '../../i18n/text.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { currentTheme, overrideAppearance, usePreferences } from '../../state/preferences.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { timeText } from '../../state/time/time-text.ts'
import { drawPicture, mainPane } from './draw-picture.ts'
import './print.css'

let sheet: HTMLElement | undefined

/** The browser does not wait for anybody once it prints: this must be there before. */
export function offerPrinting(): void {
  addEventListener('beforeprint', lay)
  addEventListener('afterprint', clear)
}

function lay(): void {
  sheet ??= layOut()
}

function clear(): void {
  sheet?.remove()
  sheet = undefined
}

/** Dark water would cost much ink. */
export async function printDiagram(): Promise<void> {
  offerPrinting()
  const { theme } = usePreferences.getState()
  if (currentTheme() === 'dark') {
    overrideAppearance({ theme: 'light' })
    // The page is drawn in it by then, its canvases one frame later.
    for (let i = 0; i < 4; i++) await new Promise(requestAnimationFrame)
  }
  print()
  overrideAppearance({ theme })
}

/** Undefined where the diagram is not in sight, as on a phone that shows something else. */
function layOut(): HTMLElement | undefined {
  const pane = mainPane()
  if (!pane) return undefined
  const svg = drawPicture(pane)
  // What a drawing refers to must be its own: the page that it was drawn from is not there on paper.
  const own = svg.replaceAll(/ id="|url\(#/g, '$&printed-')
  const text = currentText()
  const figure = document.createElement('figure')
  figure.className = 'printed-diagram'
  const caption = document.createElement('figcaption')
  caption.textContent = [
    text.picture.title,
    text.timeline.seed(usePlayback.getState().seed),
    timeText(currentCluster().nowMs),
  ].join(' · ')
  figure.append(
    document.importNode(new DOMParser().parseFromString(own, 'image/svg+xml').documentElement, true),
    caption,
  )
  document.body.append(figure)
  return figure
}
