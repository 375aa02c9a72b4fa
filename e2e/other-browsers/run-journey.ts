// Serves a copy of the built site with a journey's script added, and waits for the script's report.
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { bind } from '../../cli/bind.ts'
import { siteServer } from '../../cli/site.ts'
import { drawnSelectors } from '../drawn.ts'
import { cdnServer } from '../embed/cdn.ts'
import { limitFrames } from '../fixtures/limit-frames.ts'
import type { Browser } from './browsers.ts'
import { drive, type Journey, type Report } from './page-driver.ts'

/** It runs before the page's own scripts, so that it sees every error. */
const script = '<script src="journey.js"></script>'
const article = `<!doctype html><html lang="en"><title>An article</title>${script}
<script type="module" src="embed/wheelhouse-cluster.js"></script><wheelhouse-cluster seed="1"></wheelhouse-cluster>`

const post = (
  cdn: string,
): string => `<!doctype html><html lang="en"><title>A post</title><script src="journey.js"></script>
<script src="${cdn}embed/wheelhouse-cluster.classic.js"></script><main></main>`

/** Several journeys follow each other on one page. They can fetch `savedRun` as run.json. */
export async function runJourney(
  browser: Browser,
  path: string,
  journeys: Journey | readonly Journey[],
  savedRun = '',
): Promise<Report> {
  const home = mkdtempSync(join(tmpdir(), 'wheelhouse-browser-'))
  const site = siteServer(copySite(join(home, 'site'), [journeys].flat()), '/')
  const cdn = cdnServer(join(home, 'site'))
  const cdnUrl = `http://127.0.0.1:${(await bind(cdn, 0, '127.0.0.1')).port}/`
  const server = createServer((request, response) => {
    if (request.url === '/post.html') response.writeHead(200, { 'content-type': 'text/html' }).end(post(cdnUrl))
    else if (request.url === '/run.json') response.end(savedRun)
    else if (request.url !== '/report') site.emit('request', request, response)
    else void json(request).then((report) => response.end(() => server.emit('report', report)))
  })
  const { port } = await bind(server, 0, '127.0.0.1')
  const children: ChildProcess[] = []
  let log = ''
  const track = (child: ChildProcess): void => {
    children.push(child)
    child.stderr?.on('data', (chunk) => {
      log += String(chunk)
      // WebKit's window outlives a crash of its page.
      if (log.includes('WebProcess CRASHED') && server.listenerCount('report') > 0)
        server.emit('error', new Error('the page crashed'))
    })
    child.on('exit', (code) => {
      if (server.listenerCount('report') > 0) server.emit('error', new Error(`${child.spawnfile} exited with ${code}`))
    })
  }
  try {
    const [[report]] = await Promise.all([
      once(server, 'report', { signal: AbortSignal.timeout(160_000) }),
      browser.open(`http://127.0.0.1:${port}/${path}`, home, track),
    ])
    return report as Report
  } catch (cause) {
    throw new Error(`${browser.name} sent no report: ${String(cause)}\n${log}`, { cause })
  } finally {
    await browser.close?.()
    for (const child of children.reverse()) await stop(child)
    for (const each of [server, cdn]) each.close().closeAllConnections()
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  }
}

function copySite(directory: string, journeys: readonly Journey[]): string {
  cpSync(process.env['E2E_DIST'] ?? 'dist', directory, { recursive: true })
  for (const page of ['index.html', 'figure.html'].map((name) => join(directory, name)))
    writeFileSync(page, readFileSync(page, 'utf8').replace('<script', `${script}<script`))
  writeFileSync(join(directory, 'article.html'), article)
  writeFileSync(
    join(directory, 'journey.js'),
    `(${limitFrames.toString()})();(${drive.toString()})([${journeys.map(String).join()}], (${drawnSelectors.toString()})())`,
  )
  return directory
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
  const exited = once(child, 'exit')
  if (process.platform === 'win32') child.kill()
  else process.kill(-child.pid)
  await exited
}
