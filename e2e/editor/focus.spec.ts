// The editor takes the focus when it is pressed, and keeps it while its content loads.
import type { Locator, Page } from '@playwright/test'
import { chooseFromPalette, editor, expect, test, visit } from '../visit.ts'

const textOf = (page: Page, file: string): Locator => page.getByRole('textbox', { name: `Manifest ${file}` })

test('a press on the room for a lens that has yet to come focuses the editor', async ({ page }) => {
  // The worker is never asked for the lenses.
  await page.addInitScript(() => {
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      apply: (post, port: MessagePort, args: [{ path?: string[] } | null]): unknown =>
        args[0]?.path?.[0] === 'drafts' ? undefined : Reflect.apply(post, port, args),
    })
  })
  await visit(page, { speed: 1 })
  await page.locator('.editor-code').hover()
  await expect(page.locator('.editor-preview')).toHaveCount(0)
  const room = page.locator('.editor-host .view-zones > div').first()
  await expect(room).toBeVisible()
  const { x = 0, y = 0, height = 0 } = (await room.boundingBox()) ?? {}
  await page.mouse.click(x + 100, y + height / 2)
  await expect(textOf(page, 'hello-web.yaml')).toBeFocused()
})

test('the editor keeps the focus when an example replaces the one that it shows', async ({ page }) => {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/\/guestbook\.yaml$/, (route) => released.then(() => route.continue()))
  await visit(page, { speed: 1 })
  await chooseFromPalette(page, 'Guestbook')
  await editor(page)
  await expect(textOf(page, 'hello-web.yaml')).toBeFocused()
  release()
  await expect(textOf(page, 'guestbook.yaml')).toBeFocused()
})
