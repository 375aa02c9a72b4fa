// Serves the built page as a strict static host would. The end-to-end tests run under the same Content-Security-Policy.

import { existsSync, type ReadStream } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { Socket } from 'node:net'
import { basename } from 'node:path'
import sirv from 'sirv'
import { packagePath } from './package-path.ts'

/** Browsers would download these instead of showing them. */
const plainText = /(\.(yaml|md|sh|txt)|\/(LICENSE|NOTICE))$/
const headers = {
  'content-security-policy':
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self' blob:; style-src 'self' 'unsafe-inline'; font-src 'self' data:; img-src 'self' data: blob:; connect-src 'self' https: http://localhost:* http://127.0.0.1:*; frame-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'",
  'x-content-type-options': 'nosniff',
  // The files are public, and a widget in a sandboxed frame has no origin but must fetch its scripts.
  'access-control-allow-origin': '*',
}
/** The names in assets/ contain a hash. Other files get no validator, because archives reset the dates that it would rest on. */
const immutable = 'public, max-age=31536000, immutable'

/** The directory of the built page. */
export function builtSite(): string {
  if (!existsSync(packagePath('dist/index.html'))) throw new Error('the page is not built. Run: npm run build')
  return packagePath('dist')
}

/** Serves `directory` under the URL path `prefix`, uncompressed: on a local network that is faster. */
export function siteServer(directory: string, prefix: string): Server {
  const serve = sirv(directory, {
    dev: true,
    extensions: [],
    setHeaders(response, path) {
      for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
      response.setHeader('cache-control', /^\/assets\/[^/%]+$/.test(path) ? immutable : 'no-store')
      if (plainText.test(path)) response.setHeader('content-type', 'text/plain; charset=utf-8')
    },
  })
  return createServer((request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return void response.writeHead(405, { allow: 'GET, HEAD' }).end()
    const [path = '', query] = (request.url ?? '').split('?')
    if (!path.startsWith(prefix)) return void response.writeHead(404).end()
    const own = path.slice(prefix.length - 1)
    request.url = own.replace(/\/$/, '/index.html')
    // sirv throws on some ranges, such as bytes=10-5. A server may ignore the header, and the page never needs it.
    delete request.headers.range
    response.on('pipe', (file: ReadStream) => closeTogether(file, request.socket))
    serve(request, response, () => {
      // Relative URLs in a directory's page need the trailing slash.
      if (/^(\/[\w-]+)+$/.test(own) && existsSync(`${directory}${own}/index.html`))
        response.writeHead(302, { location: `./${basename(path)}/${query ? `?${query}` : ''}` }).end()
      else response.writeHead(404).end()
    })
  })
}

/** sirv only pipes the file: an error in reading it would end the process, and a client that hangs up would leave it open. */
function closeTogether(file: ReadStream, socket: Socket): void {
  const closeFile = (): void => void file.destroy()
  socket.once('close', closeFile)
  file.on('close', () => socket.off('close', closeFile)).on('error', () => socket.destroy())
}
