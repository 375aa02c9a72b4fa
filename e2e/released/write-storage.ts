type Dump = {
  readonly text: string
  /** Items of session storage. */
  readonly overrides: Readonly<Record<string, string>>
}

type Stores = Pick<typeof globalThis, 'localStorage' | 'sessionStorage' | 'indexedDB'>

/**
 * Writes a release's dump of browser storage, with as much time left in the exam as when it was saved.
 * It also runs in a browser, so it uses nothing else of this module.
 */
export async function writeStorage({ text, overrides }: Dump, to: Stores = globalThis): Promise<void> {
  const saved = JSON.parse(text, (_, value) => {
    if (value?.$bytes !== undefined) return Uint8Array.from(atob(value.$bytes), (char) => char.charCodeAt(0))
    return value?.$map ? new Map(value.$map) : value
  })
  Object.assign(to.localStorage, saved.localStorage)
  const exam = JSON.parse(saved.localStorage['wheelhouse.exam'] ?? 'null')
  if (exam)
    to.localStorage.setItem(
      'wheelhouse.exam',
      JSON.stringify({ ...exam, endsAt: exam.endsAt + Date.now() - saved.savedAt }),
    )
  Object.assign(to.sessionStorage, saved.sessionStorage, overrides)
  for (const { name, version, stores } of saved.indexedDB) {
    const open = to.indexedDB.open(name, version)
    open.onupgradeneeded = () => {
      for (const storeName of Object.keys(stores)) {
        const { keyPath, entries } = stores[storeName]
        const store = open.result.createObjectStore(storeName, { keyPath })
        for (const { key, value } of entries) store.put(value, keyPath ? undefined : key)
      }
    }
    await new Promise((resolve) => open.addEventListener('success', resolve))
  }
}
