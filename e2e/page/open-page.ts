// Runs the page's real start-up, stores and bridge against the real engine, without a browser and without rendering.
// Only one page is open at a time, because the globals and the module registry are shared. A test imports the page's modules
// after `openPage`, since each call loads them anew.
import { setImmediate as nextTask } from 'node:timers/promises'
import { expect, onTestFinished, vi } from 'vitest'
import { browserGlobals, newProfile, newTab, type Profile, type Tab } from './browser-globals.ts'
import { openInProcess } from './in-process-link.ts'
import { pageResources } from './page-resources.ts'

export type Page = typeof import('../../src/bridge/commands.ts') &
  Pick<typeof import('../../src/state/files/buffers.ts'), 'buffers'> & {
    readonly profile: Profile
    readonly tab: Tab
    /** What the page has thrown or reported. A test that causes errors on purpose removes them. */
    readonly errors: unknown[]
    /** Resolves when the first run has opened and its view is restored, or when it has failed to open. */
    readonly ready: Promise<void>
    /** Sends an event to the page's `window`. */
    dispatch(type: string): void
    /** Runs each of the page's intervals once, such as the watchdog's check. */
    tick(): void
    /** Ends the page without `pagehide`, as a crash does. */
    kill(): Promise<void>
    /** Reloads this tab. */
    reload(): Promise<Page>
    /** Loads another address in this tab. */
    goTo(address: string): Promise<Page>
    /** Closes this tab, and opens another in the same browser. */
    reopen(address?: string): Promise<Page>
  }

let closeOpenPage: ((isKilled?: boolean) => Promise<void>) | undefined

/** Opens the page at `address` in a new tab, and waits for its cluster. The test fails if the page reports an error. */
export function openPage(address = '?seed=1&workers=1', profile: Profile = newProfile()): Promise<Page> {
  return whenReady(load(profile, newTab(address)))
}

/** Like {@link openPage}, in a tab that already has session storage. */
export function openTab(tab: Tab, profile: Profile): Promise<Page> {
  return whenReady(load(profile, tab))
}

/** Like {@link openPage}, but returns while the cluster is still opening. */
export function beginPage(address: string, profile: Profile = newProfile()): Promise<Page> {
  return load(profile, newTab(address))
}

/** Repeats `check` until it passes. The limit is no estimate of speed: it only ends a test that would otherwise hang. */
export function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 90_000, interval: 10 })
}

async function whenReady(loading: Promise<Page>): Promise<Page> {
  const page = await loading
  await page.ready
  if (!page.isOpening()) await page.setSpeed(60).catch(() => undefined)
  return page
}

async function load(profile: Profile, tab: Tab): Promise<Page> {
  await closeOpenPage?.()
  const events = new EventTarget()
  const errors: unknown[] = []
  const resources = pageResources()
  const reportError = (error: unknown): unknown => errors.push(error)
  const globals = { ...browserGlobals(profile, tab, events), ...resources.globals, reportError }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  // With a listener of its own, Vitest leaves rejections to the test.
  const onRejection = (reason: unknown): void => {
    if (events.dispatchEvent(Object.assign(new Event('unhandledrejection', { cancelable: true }), { reason })))
      reportError(reason)
  }
  process.on('unhandledRejection', onRejection)

  vi.resetModules()
  const { settled } = await (await import('../../src/start-page.ts')).startPage(openInProcess)
  const commands = await import('../../src/bridge/commands.ts')
  const { buffers } = await import('../../src/state/files/buffers.ts')
  const { currentWriter } = await import('../../src/features/sessions/keep-session.ts')
  const dispatch = (type: string): void => void events.dispatchEvent(new Event(type))
  const close = async (isKilled = false): Promise<void> => {
    closeOpenPage = undefined
    if (!isKilled) dispatch('pagehide')
    resources.stop()
    commands.connection().close()
    // A browser would end what is pending. Here it must finish, or it writes to the next page's storage.
    currentWriter().stop()
    await vi.dynamicImportSettled()
    await currentWriter().flush()
    await nextTask()
    process.off('unhandledRejection', onRejection)
    resources.restore()
    expect(errors).toEqual([])
  }
  closeOpenPage = close
  onTestFinished(() => closeOpenPage?.())
  return {
    ...commands,
    buffers,
    profile,
    tab,
    errors,
    ready: settled,
    dispatch,
    tick: resources.tick,
    kill: () => close(true),
    reload: () => whenReady(load(profile, tab)),
    goTo: (address) => whenReady(load(profile, { ...newTab(address), sessionStorage: tab.sessionStorage })),
    reopen: (address = '') => openPage(address, profile),
  }
}
