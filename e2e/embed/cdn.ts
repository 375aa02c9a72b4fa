import { existsSync, readFileSync, statSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { extname, join } from 'node:path'

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
}

/** Like a CDN for npm packages: it allows every origin, serves HTML as plain text, and lists directories. */
export function cdnServer(directory: string): Server {
  return createServer((request, response) => {
    const file = join(directory, new URL(request.url ?? '', 'http://cdn').pathname)
    const send = (type: string, body: string | Buffer): void => {
      const headers = { 'access-control-allow-origin': '*', 'x-content-type-options': 'nosniff', 'content-type': type }
      response.writeHead(200, headers).end(body)
    }
    if (!existsSync(file)) response.writeHead(404).end()
    else if (statSync(file).isDirectory()) send('text/html', '<h1>Files</h1>')
    else send(types[extname(file)] ?? 'text/plain', readFileSync(file))
  })
}
