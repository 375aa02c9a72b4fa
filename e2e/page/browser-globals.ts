// The parts of a browser that the page's logic uses. There is no DOM: layout and focus are tested in a real browser.
import { existsSync, readFileSync } from 'node:fs'
import { IDBFactory } from 'fake-indexeddb'
import { loadOnce } from './load-once.ts'

/** What outlasts a tab. */
export type Profile = { readonly localStorage: Storage; readonly indexedDB: IDBFactory }

type HistoryEntry = { readonly state: unknown; readonly href: string }

/** What outlasts a reload. */
export type Tab = {
  readonly sessionStorage: Storage
  readonly location: URL
  historyState: unknown
  /** The history entries before and after the current one. */
  readonly behind: HistoryEntry[]
  readonly ahead: HistoryEntry[]
  /** The addresses that the page has asked the browser to load. The test decides when that happens. */
  readonly loads: string[]
}

export const newProfile = (): Profile => ({ localStorage: memoryStorage(), indexedDB: new IDBFactory() })

export const newTab = (address: string): Tab => ({
  sessionStorage: memoryStorage(),
  location: new URL(address, 'http://localhost/'),
  historyState: null,
  behind: [],
  ahead: [],
  loads: [],
})

/** The items are own properties, because the page lists them with `Object.keys`. */
function memoryStorage(): Storage {
  const items: Record<string, string> = {}
  return Object.setPrototypeOf(items, {
    getItem: (key: string) => (Object.hasOwn(items, key) ? items[key] : null),
    setItem: (key: string, value: string) => {
      items[key] = value
    },
    removeItem: (key: string) => void Reflect.deleteProperty(items, key),
  })
}

function lessonFiles(): Promise<ReadonlyMap<string, Uint8Array>> {
  type Bundler = typeof import('../../cli/lessons/bundle-built-in.ts')
  return loadOnce('cli/lessons/bundle-built-in.ts', ({ bundleBuiltIn }: Bundler) => bundleBuiltIn('public/lessons'))
}

/** Serves `public`, and the lessons as the build packs them. */
async function fetchSiteFile(address: string | URL): Promise<Response> {
  const path = decodeURIComponent(new URL(address, 'http://localhost/').pathname).slice(1)
  const packed = path.startsWith('lessons/') ? (await lessonFiles()).get(path) : undefined
  const bytes = packed ?? (existsSync(`public/${path}`) && readFileSync(`public/${path}`))
  return bytes ? new Response(new Uint8Array(bytes)) : new Response(null, { status: 404 })
}

export function browserGlobals(profile: Profile, tab: Tab, events: EventTarget): Record<string, unknown> {
  const writeEntry = (state: unknown, _title: string, address: string): void => {
    tab.historyState = structuredClone(state)
    tab.location.href = new URL(address, tab.location).href
  }
  const current = (): HistoryEntry => ({ state: tab.historyState, href: tab.location.href })
  const go = (delta: number): void => {
    const [from, to] = delta < 0 ? [tab.behind, tab.ahead] : [tab.ahead, tab.behind]
    if (Math.abs(delta) > from.length) return
    for (const { state, href } of from.splice(-Math.abs(delta)).reverse()) {
      to.push(current())
      writeEntry(state, '', href)
    }
    events.dispatchEvent(new Event('popstate'))
  }
  return {
    ...profile,
    sessionStorage: tab.sessionStorage,
    location: Object.assign(tab.location, {
      replace: (address: string) => tab.loads.push(address),
      reload: () => tab.loads.push(tab.location.href),
    }),
    history: {
      get state() {
        return tab.historyState
      },
      pushState(state: unknown, title: string, address: string) {
        tab.behind.push(current())
        tab.ahead.length = 0
        writeEntry(state, title, address)
      },
      go,
      back: () => go(-1),
      forward: () => go(1),
      replaceState: writeEntry,
    },
    window: globalThis,
    self: globalThis,
    top: globalThis,
    navigator: { language: 'en-US', languages: ['en-US'], userAgent: '' },
    document: Object.assign(new EventTarget(), { hidden: false, querySelector: () => null }),
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    matchMedia: () => Object.assign(new EventTarget(), { matches: false }),
    requestAnimationFrame: (draw: (nowMs: number) => void) => setTimeout(() => draw(performance.now()), 16),
    cancelAnimationFrame: clearTimeout,
    fetch: fetchSiteFile,
  }
}
