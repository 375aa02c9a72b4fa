// What the tests of talks share.
import type { Locator, Page } from '@playwright/test'

export function talk(page: Page): Locator {
  return page.locator('.talk')
}

/** Waits until the cluster has followed to a slide, counted from 1. A run may still be playing. */
export async function expectSlide(page: Page, number: number, status = /^(ready|running)$/): Promise<void> {
  // Polls inside the page. An assertion's retries back off, and the cluster would play on meanwhile.
  const hasFollowed = ([slide, pattern]: readonly [string, RegExp]): boolean => {
    const stage = document.querySelector('.talk')
    return stage?.getAttribute('data-slide') === slide && pattern.test(stage.getAttribute('data-status') ?? '')
  }
  await page
    .waitForFunction(hasFollowed, [String(number), status] as const, { polling: 25, timeout: 150_000 })
    .catch((cause: unknown) => {
      throw new Error(`The talk did not reach slide ${number} with the status ${status}`, { cause })
    })
}

/** What a back row could not read: text that is smaller on screen than `minPx`, and a slide that does not fit its band. */
export function illegible(page: Page, minPx: number): Promise<string[]> {
  return page.evaluate((floor) => {
    const faults = new Set<string>()
    const scales = new Map<Element, number>()
    // Transforms scale the views. A card that is animating in is still growing.
    const scaleOf = (element: Element | null): number => {
      if (!element) return 1
      const known = scales.get(element)
      if (known !== undefined) return known
      const { scale, transform, zoom } = getComputedStyle(element)
      const { a, b } = new DOMMatrix(transform)
      const own = (Number.parseFloat(scale) || 1) * Math.hypot(a, b) * (Number(zoom) || 1)
      const total = (own !== 1 && element.getAnimations().length === 0 ? own : 1) * scaleOf(element.parentElement)
      scales.set(element, total)
      return total
    }
    const walker = document.createTreeWalker(document.querySelector('.talk') ?? document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [element, text] = [node.parentElement, node.textContent?.trim()]
      if (!text || !element?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue
      if (element.closest('.sr-only, title')) continue
      const px = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element)
      if (px < floor - 0.01) faults.add(`${px.toFixed(1)} px: ${text.slice(0, 40)}`)
    }
    const slide = document.querySelector('.talk-slide')
    if (slide && slide.scrollHeight > slide.clientHeight + 4) faults.add('the slide overflows')
    return [...faults]
  }, minPx)
}
