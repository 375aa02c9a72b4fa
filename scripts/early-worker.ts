// Starts the cluster's worker before the page's own scripts have loaded. A browser fetches a worker's script only when the
// main thread is free, so a worker that the page starts would wait for the first render. src/bridge/connect.ts takes it over.
import { createHash } from 'node:crypto'
import type { Plugin } from 'vite'

/** A script of its own, because a strict Content-Security-Policy allows none inline. */
function starter(workerFile: string): string {
  return `if (!('wheelhouseWorker' in self) && origin !== 'null' && !location.search.includes('presenter=')) {
  self.wheelhouseWorker = new Worker(${JSON.stringify(workerFile)}, { type: 'module' })
  self.wheelhouseWorker.onerror = () => { self.wheelhouseWorker = undefined }
}
`
}

/** The first visit's run cannot start without one of these. */
const shopManifests = ['manifests/small-shop.yaml', 'manifests/ko/small-shop.yaml']

export function earlyWorker(): Plugin {
  let tags = ''
  return {
    name: 'wheelhouse-early-worker',
    apply: 'build',
    generateBundle(_, bundle) {
      const workerFile = Object.keys(bundle).find((name) => /\/cluster\.worker-[\w-]+\.js$/.test(name))
      if (!workerFile) this.error('the bundle has no cluster worker')
      const source = starter(workerFile)
      const fileName = `assets/start-worker-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`
      this.emitFile({ type: 'asset', fileName, source })
      // A preload link would serve only the page. These fill the HTTP cache, which the worker shares.
      const prefetched = [...shopManifests, ...Object.keys(bundle).filter((name) => name.startsWith('assets/first-'))]
      tags = [
        `<script async src="./${fileName}"></script>`,
        ...prefetched.map((name) => `<link rel="prefetch" href="./${name}">`),
      ].join('\n    ')
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html, { path }) =>
        path === '/index.html' ? html.replace('<script type="module"', `${tags}\n    $&`) : html,
    },
  }
}
