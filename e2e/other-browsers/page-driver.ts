// Acts as the user from inside the page, and posts what it saw to the test's server.
import type { Drawn } from '../drawn.ts'

export type Report = { userAgent: string; passed: string[]; errors: string[] }

export type Driver = {
  /** The elements that match a selector and contain a text. */
  all(selector: string, text?: string): HTMLElement[]
  until(what: string, isDone: () => unknown): Promise<void>
  /** Waits for a condition and reports it as passed. */
  check(name: string, isDone: () => unknown): Promise<void>
  equal(name: string, actual: unknown, expected: unknown): void
  /** Runs a command line, which passes if it exits with 0. */
  sh(name: string, line: string): Promise<void>
  /** Clicks the first enabled element with exactly this text, or with any text. */
  click(selector: string, text?: string): Promise<void>
  /** Reloads the page, where the journey starts again with `isReloaded`. */
  reload(): Promise<never>
  readonly drawn: Drawn
  readonly isReloaded: boolean
}

export type Journey = (driver: Driver) => Promise<void>

/** Runs in the page, so it can use nothing else in this file. */
export async function drive(journeys: readonly Journey[], drawn: Drawn): Promise<void> {
  const earlier = sessionStorage.getItem('test-report')
  const report: Report = earlier ? JSON.parse(earlier) : { userAgent: navigator.userAgent, passed: [], errors: [] }
  localStorage.setItem('wheelhouse.toured', '1')
  addEventListener('error', ({ message }) => {
    // This only says that a resize is delivered in the next frame.
    if (!message.startsWith('ResizeObserver loop')) report.errors.push(message)
  })
  addEventListener('unhandledrejection', ({ reason }) => report.errors.push(String(reason)))
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => report.errors.push(violatedDirective))
  const driver: Driver = {
    drawn,
    isReloaded: earlier !== null,
    all: (selector, text = '') =>
      [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.textContent?.includes(text)),
    async until(what, isDone) {
      while (!isDone()) {
        if (performance.now() > 155_000) throw new Error(`timed out waiting for ${what}`)
        await new Promise((resolve) => setTimeout(resolve, 200))
      }
    },
    async check(name, isDone) {
      await driver.until(name, isDone)
      report.passed.push(name)
    },
    equal(name, actual, expected) {
      if (actual !== expected) throw new Error(`${name}: expected ${expected}, got ${JSON.stringify(actual)}`)
      report.passed.push(name)
    },
    sh: async (name, line) => driver.equal(name, await window.wheelhouse.exec(line), 0),
    async click(selector, text) {
      const find = () =>
        driver
          .all(`${selector}:not(:disabled, [aria-disabled="true"])`)
          .find((element) => text === undefined || element.textContent?.trim() === text)
      await driver.until(`${selector} ${text ?? ''}`, find)
      find()?.click()
    },
    reload() {
      sessionStorage.setItem('test-report', JSON.stringify(report))
      location.reload()
      return new Promise(() => {})
    },
  }
  try {
    for (const journey of journeys) await journey(driver)
  } catch (error) {
    report.errors.push(String(error))
  }
  await fetch('/report', { method: 'POST', body: JSON.stringify(report) })
}
