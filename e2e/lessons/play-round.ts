// Plays a round's solution with the board's own buttons. Only the lines that wait run as commands.
import { expect, type Locator, type Page } from '@playwright/test'
import type { LessonPage } from '../../workers/contract/lesson.ts'
import { drawn } from '../drawn.ts'

export type Device = 'mouse' | 'touch' | 'keyboard'

export function press(button: Locator, device: Device): Promise<void> {
  return device === 'mouse' ? button.click() : device === 'touch' ? button.tap() : button.press('Enter')
}

export async function playRound(
  page: Page,
  { solution = '', rival, title, aspect }: LessonPage,
  device: Device,
): Promise<void> {
  const buttons = (name: string): Locator =>
    page.locator('.move-layer').getByRole('button', { name: new RegExp(`^${name}$`) })
  const move = async (name: string): Promise<void> => {
    await press(buttons(name).first(), device)
    await expect(page.locator('.move-button[aria-busy=true]')).toHaveCount(0, { timeout: 60_000 })
  }
  if (rival?.takeOver) {
    const help = page.getByRole('button', { name: rival.takeOver.en })
    const copies = buttons('.*: Duplicate')
    const wanted = Number(/\d+/.exec(title?.en ?? ''))
    while (!(await help.isVisible())) {
      await expect(page.locator('.board-verdict')).toHaveCount(0)
      const count = await copies.count()
      if (count > 0) for (let missing = wanted - count; missing > 0; missing--) await move('.*: Duplicate')
      await page.waitForTimeout(count < wanted ? 1500 : 200)
    }
    return press(help, device)
  }
  const replicas = new Map([['v1', await page.locator(drawn.pod({ name: 'v1' })).count()]])
  const gestures: [RegExp, (first: string, second: string) => Promise<unknown>][] = [
    [
      /^((?:sleep|until|while) .*)/,
      (line) =>
        Promise.race([
          page.evaluate((wait) => window.wheelhouse.exec(wait), line),
          page.locator('.board-result').waitFor(),
        ]),
    ],
    [
      /Binding.*"name":"(.*?)".*"name":"(.*?)"/,
      async (pod, node) => {
        if (device === 'mouse')
          return buttons(`${pod}: Pick up`).dragTo(page.locator(`[data-piece="machine:${node}"]`), { force: true })
        await move(`${pod}: Pick up`)
        await move(`Schedule .*${node}`)
      },
    ],
    [/generateName/, () => move(`shop-${aspect ? 3 : 1}: Duplicate`)],
    [/delete pod (\S+)/, (pod) => move(`${pod}: Delete`)],
    [
      /delete .*nodeName=(\S+)/,
      async (node) => {
        const key = await page
          .locator(`${drawn.machine(node)} ${drawn.pod({ name: 'shop', look: 'ready' })}`)
          .first()
          .getAttribute('id')
        await press(page.locator(`[data-piece="${key}"] button`), device)
      },
    ],
    [/"(\w+)":null/, (key) => press(buttons(`shop: ${key}=.*`).and(page.locator('[aria-pressed=true]')), device)],
    [/"selector":\{"(\w+)":"(\w+)"/, (key, value) => move(`shop: ${key}=${value}`)],
    [
      /scale replicaset (\S+) --replicas=(\d+)/,
      async (name, count) => {
        const change = Number(count) - (replicas.get(name) ?? 0)
        replicas.set(name, Number(count))
        for (let left = Math.abs(change); left > 0; left--) await move(`${name}: Scale ${change > 0 ? 'up' : 'down'}`)
      },
    ],
    [/kubectl (\w+) (worker-\d)/, (verb, node) => move(`${node}: ${verb.charAt(0).toUpperCase()}${verb.slice(1)}`)],
    [/ssh (\S+) sudo reboot/, (node) => move(`${node}: Reboot`)],
    [/(manifests)?\/([\w-]+)\.yaml/, (from, name) => move(`control-plane/${name}: ${from ? 'Stop' : 'Start'}`)],
    [/(\S+) sudo systemctl s(\w+) kubelet/, (node, verb) => move(`${node}/kubelet: S${verb}`)],
  ]
  for (const line of solution.trim().split('\n')) {
    const [pattern, perform] = gestures.find(([one]) => one.test(line)) ?? []
    if (!pattern || !perform) throw new Error(`no move does this: ${line}`)
    const [, first = '', second = ''] = pattern.exec(line) ?? []
    await perform(first, second)
  }
}
