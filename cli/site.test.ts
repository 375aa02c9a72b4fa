import { once } from 'node:events'
import { type ReadStream, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { bind } from './bind.ts'
import { siteServer } from './site.ts'
import { temporaryDirectory } from './testing/invoke.ts'

it('serves a directory under a prefix, and nothing else', async () => {
  const directory = temporaryDirectory({
    'site/index.html': 'page',
    'site/embed/index.html': 'widget',
    'site/assets/a.js': '',
    'site-notes': 'private',
  })
  const server = siteServer(join(directory, 'site'), '/sub/')
  onTestFinished(() => server.close().closeAllConnections())
  const { url } = await bind(server, 0, '127.0.0.1')

  const page = await fetch(`${url}/sub/?seed=1`)
  expect(await page.text()).toBe('page')
  expect(page.headers.get('content-security-policy')).toContain("default-src 'none'")
  expect((await fetch(`${url}/sub/assets/a.js`)).headers.get('content-type')).toBe('text/javascript')
  expect((await fetch(`${url}/sub/embed?lang=ko`)).url).toBe(`${url}/sub/embed/?lang=ko`)
  for (const path of ['/', '/sub/nope', '/sub/assets/', '/sub/..%2fsite-notes', '/sub/%00', '/sub/%zz'])
    expect((await fetch(url + path)).status, path).toBe(404)
  expect((await fetch(`${url}/sub/`, { method: 'POST' })).status).toBe(405)
})

it('lets browsers keep hashed files, and none of the others', async () => {
  const directory = temporaryDirectory({ 'index.html': 'old', 'assets/a-1.js': '', 'lessons/assets/a.yaml': '' })
  const server = siteServer(directory, '/')
  onTestFinished(() => server.close().closeAllConnections())
  const { url } = await bind(server, 0, '127.0.0.1')
  const header = async (path: string, name: string) => (await fetch(url + path)).headers.get(name)

  expect(await header('/assets/a-1.js', 'cache-control')).toBe('public, max-age=31536000, immutable')
  expect(await header('/assets/missing.js', 'cache-control')).toBeNull()
  for (const path of ['/', '/lessons/assets/a.yaml']) expect(await header(path, 'cache-control'), path).toBe('no-store')
  writeFileSync(join(directory, 'index.html'), 'new')
  expect(await (await fetch(url)).text()).toBe('new')
})

async function startSite(files: Record<string, string>) {
  const server = siteServer(join(temporaryDirectory({ ...files, secret: 'private' }), 'site'), '/')
  onTestFinished(() => server.close().closeAllConnections())
  return { server, ...(await bind(server, 0, '127.0.0.1')) }
}

it.each(['bytes=10-5', 'bytes=-', 'bytes=0-99999999999999999999', 'bytes=1-2'])(
  'sends the whole file for the range %s',
  async (range) => {
    const { url } = await startSite({ 'site/index.html': 'more than ten bytes' })
    const response = await fetch(url, { headers: { range } })
    expect([response.status, await response.text()]).toEqual([200, 'more than ten bytes'])
  },
)

it('answers generated requests, and serves nothing outside its directory', async () => {
  const { port, url } = await startSite({
    'site/index.html': 'more than ten bytes',
    'site/embed/index.html': '',
    'site/a.js.gz': '',
  })
  const junk = fc.string({ unit: 'binary-ascii', maxLength: 6 })
  const joined = (...parts: string[]) =>
    fc
      .array(fc.oneof({ arbitrary: fc.constantFrom(...parts), weight: 12 }, junk), { maxLength: 5 })
      .map((all) => all.join(''))
  const path = fc.oneof(
    fc.constantFrom('', 'index.html', 'embed', 'embed/', 'a.js.gz'),
    joined(
      '/',
      '../',
      '..%2f',
      '%2e%2e/',
      '\\',
      'secret',
      'index.html',
      'embed',
      'embed?',
      '%',
      '%00',
      '%ff',
      '#',
      'é',
      'a'.repeat(5000),
    ),
  )
  const number = fc.constantFrom('', '0', '5', '10', '-1', '1e9', '9'.repeat(30))
  const value = fc.oneof(
    fc.tuple(number, number).map(([from, to]) => `bytes=${from}-${to}`),
    joined('*', '0', '-1', ',', 'gzip', 'chunked', '100-continue', 'upgrade', 'websocket', 'é'),
  )
  const name = fc.oneof(
    fc.constant('range'),
    fc.constantFrom(
      'if-range',
      'if-none-match',
      'if-modified-since',
      'accept-encoding',
      'content-length',
      'transfer-encoding',
      'expect',
      'upgrade',
      'connection',
      'host',
    ),
  )
  const method = fc.constantFrom('GET', 'GET', 'GET', 'HEAD', 'POST', 'OPTIONS')
  const statuses = new Set<string>()
  const property = fc.asyncProperty(
    method,
    path,
    fc.array(fc.tuple(name, value), { maxLength: 3 }),
    async (verb, target, headers) => {
      const lines = [
        `${verb} /${target} HTTP/1.1`,
        'host: localhost',
        'connection: close',
        ...headers.map((pair) => pair.join(': ')),
      ]
      const socket = connect(port, '127.0.0.1')
      socket.write(`${lines.join('\r\n')}\r\n\r\n`, 'latin1')
      const response = await text(socket)
      expect(response).toMatch(/^HTTP\/1\.1 [1-4]\d\d /)
      expect(response).not.toContain('private')
      statuses.add(response.slice(9, 12))
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 500 })
  expect([...statuses]).toEqual(expect.arrayContaining(['200', '302', '400', '404', '405']))
  expect(await (await fetch(url)).text()).toBe('more than ten bytes')
})

it.each(['hangs up', 'cannot be sent the file'])(
  'closes the file and the connection if the client %s',
  async (event) => {
    const { server, port, url } = await startSite({ 'site/index.html': 'page', 'site/large': 'a'.repeat(30_000_000) })
    const piped = new Promise<ReadStream>((resolve) =>
      server.prependOnceListener('request', (_, response) => response.on('pipe', resolve)),
    )
    const socket = connect(port, '127.0.0.1')
    socket.write('GET /large HTTP/1.1\r\nhost: localhost\r\n\r\n')
    const file = await piped
    const closed = [new Promise<void>((resolve) => file.on('close', resolve)), once(socket, 'close')]
    if (event === 'hangs up') socket.destroy()
    else file.destroy(new Error('EMFILE'))
    socket.resume()
    await Promise.all(closed)
    expect(await (await fetch(url)).text()).toBe('page')
  },
)
