import { join } from 'node:path'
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
