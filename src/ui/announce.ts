// A live region for plain sentences. It is outside every panel, so that a hidden panel can use it too.

/** Long enough for a screen reader to fetch the text. After that, browse mode would read it a second time. */
const keptMs = 3000

let region: HTMLElement | undefined

/** Call it early: screen readers ignore a region that appears together with its text. */
export function prepareAnnouncements(): HTMLElement {
  if (region) return region
  region = Object.assign(document.createElement('div'), { id: 'announcements', className: 'sr-only', translate: false })
  region.setAttribute('aria-live', 'polite')
  return document.body.appendChild(region)
}

export function announce(text: string): void {
  const paragraph = Object.assign(document.createElement('p'), { textContent: text })
  prepareAnnouncements().append(paragraph)
  setTimeout(() => paragraph.remove(), keptMs)
}
