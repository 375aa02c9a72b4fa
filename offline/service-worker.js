// Keeps all files of one build in the browser, so that the page opens without a network after the first visit. What it
// serves is that build and nothing newer, until the reader agrees to an update: a page never finds itself among files of
// two builds. Of what it does not know it keeps its hands off.
// The build puts `self.wheelhouse = { build, files }` before this: see build-service-worker.ts.
const { build, files } = self.wheelhouse
const prefix = `wheelhouse ${self.registration.scope} `
const current = prefix + build
/** Files named by a hash of their content never change. The worker's chunks have shorter hashes: see vite.config.ts. */
const hashed = /\/assets\/.+-[\w-]{7,}\.\w+$/
/**
 * Caching all files costs seconds of CPU, so it runs in batches, which are smaller and further apart while the page is busy.
 * It never stops, because a browser allows an installation only five minutes.
 */
const batchSize = { quiet: 8, busy: 2 }
const pauseMs = { quiet: 25, busy: 300 }
const busyForMs = 2000
let busyUntilMs = 0

self.addEventListener('install', (event) => event.waitUntil(fill()))
self.addEventListener('activate', (event) => event.waitUntil(forgetOldBuilds()))
self.addEventListener('message', (event) => {
  if (event.data === 'take over') self.skipWaiting()
  if (event.data === 'busy') busyUntilMs = Date.now() + busyForMs
})
self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method === 'GET' && request.url.startsWith(self.registration.scope)) event.respondWith(answer(request))
})

async function answer(request) {
  const address = new URL(request.url)
  address.hash = ''
  address.search = ''
  if (address.pathname.endsWith('/index.html')) address.pathname = address.pathname.slice(0, -'index.html'.length)
  const cache = await caches.open(current)
  return (
    (await cache.match(address.href)) ?? (await inOlderBuild(address.href)) ?? keepWhatIsUsed(request, address.href)
  )
}

/** Files that only some readers need are not in the list: they are kept from their first use on. */
async function keepWhatIsUsed(request, href) {
  const response = await fetch(request)
  if (response.ok && hashed.test(href)) await (await caches.open(current)).put(href, response.clone())
  return response
}

/** A page of the build before, which was open during an update, may still ask for its parts. */
async function inOlderBuild(href) {
  if (!hashed.test(href)) return undefined
  for (const name of await ourCaches()) {
    const found = await (await caches.open(name)).match(href)
    if (found) return found
  }
  return undefined
}

async function fill() {
  const cache = await caches.open(current)
  const left = [...files]
  while (left.length > 0) {
    const load = Date.now() < busyUntilMs ? 'busy' : 'quiet'
    await Promise.all(left.splice(0, batchSize[load]).map((file) => store(cache, file)))
    await new Promise((resolve) => setTimeout(resolve, pauseMs[load]))
  }
}

async function store(cache, file) {
  const { href } = new URL(file, self.registration.scope)
  // An earlier visit may have cached part of the build.
  if (await cache.match(href)) return
  const kept = await inOlderBuild(href)
  const response = kept ?? (await fetch(href, { cache: hashed.test(href) ? 'default' : 'no-cache' }))
  if (!response.ok) throw new Error(`${response.status} ${href}`)
  await cache.put(href, response)
}

/** Keeps this build and the one before. */
async function forgetOldBuilds() {
  const older = (await ourCaches()).filter((name) => name !== current)
  await Promise.all(older.slice(0, -1).map((name) => caches.delete(name)))
}

/** Oldest first. */
async function ourCaches() {
  return (await caches.keys()).filter((name) => name.startsWith(prefix))
}
