// What the tests of talks share.
import { expect, type Locator, type Page } from '@playwright/test'

export function talk(page: Page): Locator {
  return page.locator('.talk')
}

/** Waits until the cluster has followed to a slide, counted from 1. A run may still be playing. */
export async function expectSlide(page: Page, number: number, status = /^(ready|running)$/): Promise<void> {
  await expect(talk(page)).toHaveAttribute('data-slide', String(number))
  await expect(talk(page)).toHaveAttribute('data-status', status, { timeout: 150_000 })
}

/** What a back row could not read: text that is smaller on screen than `minPx`, and a slide that does not fit its band. */
export function illegible(page: Page, minPx: number): Promise<string[]> {
  return page.evaluate((floor) => {
    const faults = new Set<string>()
    const walker = document.createTreeWalker(document.querySelector('.talk') ?? document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [element, text] = [node.parentElement, node.textContent?.trim()]
      if (!text || !element?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue
      if (element.closest('.sr-only, title')) continue
      // Transforms scale the views. A card that is animating in is still growing.
      let px = Number.parseFloat(getComputedStyle(element).fontSize)
      for (let at: Element | null = element; at; at = at.parentElement) {
        const { scale, transform, zoom } = getComputedStyle(at)
        const { a, b } = new DOMMatrix(transform)
        if (at.getAnimations().length === 0)
          px *= (Number.parseFloat(scale) || 1) * Math.hypot(a, b) * (Number(zoom) || 1)
      }
      if (px < floor - 0.01) faults.add(`${px.toFixed(1)} px: ${text.slice(0, 40)}`)
    }
    const slide = document.querySelector('.talk-slide')
    if (slide && slide.scrollHeight > slide.clientHeight + 4) faults.add('the slide overflows')
    return [...faults]
  }, minPx)
}
