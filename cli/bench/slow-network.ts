// A proxy on loopback that behaves like a slow network. Unlike the browser's own throttling, it covers workers too.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'

const roundTripMs = 100
/** 10 Mbit/s, shared by all requests. */
const bytesPerMs = 1250

type Download = { readonly status: number; readonly type: string; readonly gzipped: Buffer }

export type SlowProxy = {
  readonly address: string
  /** The requests answered so far. */
  readonly count: () => number
  readonly stop: () => void
}

/** Serves the site at `address` gzipped, over HTTP/1.1. */
export async function slowProxy(address: string): Promise<SlowProxy> {
  const downloads = new Map<string, Promise<Download>>()
  let freeAtMs = 0
  let count = 0
  const delayed = async (path: string): Promise<Download> => {
    const pending = downloads.get(path) ?? download(new URL(path, address))
    downloads.set(path, pending)
    const [file] = await Promise.all([pending, sleep(roundTripMs)])
    freeAtMs = Math.max(freeAtMs, performance.now()) + file.gzipped.length / bytesPerMs
    await sleep(freeAtMs - performance.now())
    count++
    return file
  }
  const server = createServer(({ url = '/' }, response) => {
    delayed(url).then(
      ({ status, type, gzipped }) =>
        response
          .writeHead(status, {
            'content-type': type,
            'content-encoding': 'gzip',
            'cache-control': 'max-age=600',
            'access-control-allow-origin': '*',
          })
          .end(gzipped),
      () => response.writeHead(502).end(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    count: () => count,
    stop: () => server.close().closeAllConnections(),
  }
}

async function download(url: URL): Promise<Download> {
  const response = await fetch(url)
  const gzipped = gzipSync(await response.arrayBuffer())
  return { status: response.status, type: response.headers.get('content-type') ?? '', gzipped }
}
