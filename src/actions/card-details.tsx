import type { ReactNode } from 'react'

const marginPx = 10

/** A prompt or output. It is attached outside the card, so that the card keeps its size and position. */
export function CardDetails({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <div ref={keepPlaced} className="action-details">
      {children}
    </div>
  )
}

function keepPlaced(details: HTMLDivElement): () => void {
  const observer = new MutationObserver(() => place(details))
  observer.observe(details, { childList: true, characterData: true, subtree: true })
  // Radix positions the card after it has mounted.
  const wrapper = details.closest('[data-radix-popper-content-wrapper]')
  if (wrapper) observer.observe(wrapper, { attributeFilter: ['style'] })
  return () => observer.disconnect()
}

/** On the side away from the card's target if it fits there, and otherwise where there is more room. */
function place(details: HTMLElement): void {
  const card = details.closest<HTMLElement>('.action-card')
  if (!card || !details.hasChildNodes()) return
  const box = card.getBoundingClientRect()
  const zoom = box.width / card.offsetWidth
  const room = { top: box.top / zoom - marginPx, bottom: (innerHeight - box.bottom) / zoom - marginPx }
  const away = card.dataset['side'] === 'top' ? 'top' : 'bottom'
  const side = details.scrollHeight < room[away] ? away : room.top > room.bottom ? 'top' : 'bottom'
  details.dataset['side'] = side
  details.style.maxHeight = `${room[side]}px`
  details.style.left = `${Math.min(0, (innerWidth - 6 - box.left) / zoom - details.offsetWidth) - 1}px`
}
