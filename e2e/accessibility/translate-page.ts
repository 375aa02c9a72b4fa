// Imitates a browser's page translation, which replaces text nodes with <font> elements.
import type { Page } from '@playwright/test'

/** Applies to every later load. The words stay the same, so that tests still find their controls. */
export async function translatePage(page: Page): Promise<void> {
  await page.addInitScript(() =>
    setInterval(() => {
      for (const parent of document.querySelectorAll<HTMLElement>('body *')) {
        if (!parent.translate || parent.closest('script, style, textarea, option, code, kbd, font')) continue
        for (const original of Array.from(parent.childNodes)) {
          if (!(original instanceof Text) || original.data.trim() === '') continue
          original.before(Object.assign(document.createElement('font'), { textContent: original.data, original }))
          original.remove()
        }
      }
    }, 500),
  )
}

/** The translations that are still shown although the page has changed their originals. */
export function staleTranslations(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement & { original?: Text }>('font')]
      .filter(({ original, textContent }) => original && original.data !== textContent)
      .map(({ textContent }) => `the translation of "${textContent}" is stale`),
  )
}
