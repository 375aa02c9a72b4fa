// Caches the files of one build, so that the page opens without a network after the first visit. It serves that build and
// nothing newer until the user agrees to an update: a page never runs with files of two builds.
// The build puts `self.wheelhouse` before this (see build/service-worker.ts). `files` is the core, which is cached in the
// background; `optional` has the sizes of the rest, and `digests` the checksums of those whose names contain no hash.
const { build, files, coreBytes, optional, companions, digests } = self.wheelhouse
const { scope } = self.registration
const prefix = `wheelhouse ${scope} `
const current = prefix + build
/** An empty cache of this name says that the user wants every file offline. It outlives the builds. */
const choice = `wheelhouse everything ${scope}`
/** Releases up to 0.2.0 cached every file. Their caches lack this entry. */
const splitMarker = `${scope}.split`
/** Files named by a hash of their content never change. The worker's chunks have a suffix: see vite.config.ts. */
const hashed = /^assets\/.+-[\w-]{7,}(\.worker)?\.\w+$/
/**
 * Caching all files costs seconds of CPU, so it runs in batches, which are smaller and further apart while the page is busy.
 * It never stops, because a browser allows an installation only five minutes.
 */
const batchSize = { quiet: 8, busy: 2 }
const pauseMs = { quiet: 25, busy: 300 }
const busyForMs = 2000
let busyUntilMs = 0
let download = new AbortController()

/** What src/app/offline.ts and src/features/offline ask for. */
const requests = {
  status,
  store: async (file) => store(await caches.open(current), file, download.signal),
  cancel: () => {
    download.abort()
    download = new AbortController()
  },
  choose: async () => void (await caches.open(choice)),
  /** Catches up on a choice that was made after this build was installed. */
  complete: async () => (await caches.has(choice)) && fill(Object.keys(optional)),
  /** The page of a first visit loaded these before this worker controlled it. */
  used: (urls) => storeAll(urls.filter((url) => url.startsWith(scope)).map(fileOf)),
}

self.addEventListener('install', (event) => event.waitUntil(install()))
self.addEventListener('activate', (event) => event.waitUntil(forgetOldBuilds().then(() => self.clients.claim())))
self.addEventListener('message', (event) => {
  if (event.data === 'take over') self.skipWaiting()
  else if (event.data === 'busy') busyUntilMs = Date.now() + busyForMs
  else event.waitUntil(reply(event.data, event.ports[0]))
})
self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(scope)) event.respondWith(answer(event))
})

async function reply({ type, argument }, port) {
  try {
    const result = await requests[type](argument)
    port?.postMessage({ result })
  } catch (error) {
    port?.postMessage({ error: error.name })
  }
}

async function answer(event) {
  const file = fileOf(event.request.url)
  const cache = await caches.open(current)
  const cached = await cache.match(urlOf(file))
  if (cached) return withoutRedirect(cached)
  if (!isCachedOnUse(file)) return fetch(event.request)
  const response = await obtain(file).catch((error) => {
    // A page that is not the application brings its own scripts, so a newer one mixes nothing.
    if (event.request.mode !== 'navigate') throw error
  })
  if (!response) return fetch(event.request)
  if (response.ok) {
    // Not awaited: a full disk must not fail the request.
    const stored = cache.put(urlOf(file), response.clone())
    event.waitUntil(stored.then(() => storeAll(companions[file] ?? [])))
  }
  return withoutRedirect(response)
}

/** Some hosts redirect `a.html` to `a`, and a browser rejects a redirected response to a navigation. */
function withoutRedirect(response) {
  return response.redirected ? new Response(response.body, response) : response
}

function fileOf(url) {
  const file = decodeURI(new URL(url).pathname.slice(new URL(scope).pathname.length))
  const page = `${file}.html`
  // Some hosts redirect `a.html` to `a`, which then becomes the page's address.
  if (files.includes(page) || Object.hasOwn(digests, page)) return page
  return file.replace(/(^|\/)index\.html$/, '$1') || './'
}

function urlOf(file) {
  return new URL(file, scope).href
}

function isCachedOnUse(file) {
  return hashed.test(file) || Object.hasOwn(digests, file)
}

/** This build's version of a file, from an older cache or the network. */
async function obtain(file, signal) {
  const kept = await inOlderBuild(file)
  if (kept) return kept
  const request = (cache) => fetch(urlOf(file), { cache, signal })
  let response = await request(hashed.test(file) ? 'default' : 'no-cache')
  // The HTTP cache may have kept the page, with the long lifetime of assets/.
  if (isFallbackPage(response, file)) response = await request('reload')
  if (isFallbackPage(response, file)) response = new Response(null, { status: 404 })
  const isOtherVersion = response.ok ? digests[file] && !(await hasDigest(response, file)) : response.status === 404
  // Some hosts rewrite files, so a difference alone does not prove an update.
  if (isOtherVersion && (await isSuperseded())) {
    self.registration.update().catch(() => undefined)
    throw new DOMException(`${file} belongs to a newer build`, 'VersionError')
  }
  return response
}

/** Some hosts answer every missing path with their root page. */
function isFallbackPage(response, file) {
  return response.ok && !/(\/|\.html)$/.test(file) && /^text\/html/i.test(response.headers.get('content-type'))
}

async function hasDigest(response, file) {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer()))
  return Array.from(digest.slice(0, 8), (byte) => byte.toString(16).padStart(2, '0')).join('') === digests[file]
}

async function isSuperseded() {
  const response = await fetch(self.location.href, { cache: 'no-cache' })
  return response.ok && !(await response.text()).includes(build)
}

/** Unchanged files are not downloaded again, and a page that was open during an update may still ask for its chunks. */
async function inOlderBuild(file) {
  if (!isCachedOnUse(file)) return undefined
  for (const cacheName of await ourCaches()) {
    const found = await caches.match(urlOf(file), { cacheName })
    // Releases up to 1.2 cached such pages.
    if (!found || isFallbackPage(found, file)) continue
    if (hashed.test(file) || (await hasDigest(found, file))) return found
  }
  return undefined
}

async function install() {
  const cache = await caches.open(current)
  await cache.put(splitMarker, new Response())
  // Without an active worker, an older cache is what remains of an interrupted installation.
  if (self.registration.active)
    for (const cacheName of await ourCaches())
      if (!(await caches.match(splitMarker, { cacheName }))) await caches.open(choice)
  await fill(files)
  if (await caches.has(choice)) return fill(Object.keys(optional))
  for (const file of Object.keys(optional)) if (await inOlderBuild(file)) await store(cache, file)
  // Whoever updates may have work of any earlier release, which has to open offline too.
  if (self.registration.active) await fill(Object.keys(optional).filter((file) => file.includes('/converter-')))
}

async function fill(wanted) {
  const cache = await caches.open(current)
  // An earlier visit may have cached part of the build.
  const left = await missingOf(wanted)
  while (left.length > 0) {
    const load = Date.now() < busyUntilMs ? 'busy' : 'quiet'
    const stored = await Promise.all(left.splice(0, batchSize[load]).map((file) => store(cache, file)))
    if (stored.includes(true)) await new Promise((resolve) => setTimeout(resolve, pauseMs[load]))
  }
}

/** False if the file was cached already. */
async function store(cache, file, signal) {
  if (await cache.match(urlOf(file))) return false
  const response = await obtain(file, signal)
  if (!response.ok) throw new DOMException(`${response.status} ${file}`, 'NotFoundError')
  await cache.put(urlOf(file), response)
  return true
}

/** Stores what it can of files that were used, and their companions. */
async function storeAll(used) {
  const cache = await caches.open(current)
  const wanted = used.filter(isCachedOnUse).flatMap((file) => [file, ...(companions[file] ?? [])])
  await Promise.allSettled([...new Set(wanted)].map((file) => store(cache, file)))
}

async function missingOf(wanted) {
  const cached = new Set((await (await caches.open(current)).keys()).map(({ url }) => url))
  return wanted.filter((file) => !cached.has(urlOf(file)))
}

async function status() {
  const missing = await missingOf([...files, ...Object.keys(optional)])
  return {
    isChosen: await caches.has(choice),
    // The list has no sizes for the core's many small files.
    missing: missing.map((file) => ({ file, bytes: optional[file] ?? coreBytes / files.length })),
  }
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
