// Starts what a widget will need while its own scripts load, so that the downloads and the boot do not queue behind them.
import { moduleWorker } from '../src/bridge/module-worker.ts'
import { address, siteFile } from './address.ts'
import type { Options } from './options.ts'
import { type EarlyFiles, type Scene, sceneSeed } from './scene.ts'

/** Resolves with the widget's opening scene, if the build has one. */
export async function startEarly(options: Options): Promise<Scene | undefined> {
  const content = document.querySelector<HTMLMetaElement>('meta[name=wheelhouse-files]')?.content
  // The development server has no built files.
  if (!content) return undefined
  const { scenes, worker, boot, workload }: EarlyFiles = JSON.parse(content)
  // src/bridge/connect.ts takes the worker over.
  const page = globalThis as { wheelhouseWorker?: Worker | undefined }
  page.wheelhouseWorker ??= moduleWorker(siteFile(worker))
  page.wheelhouseWorker.onerror = () => {
    page.wheelhouseWorker = undefined
  }
  const seed = sceneSeed(options, address.search, address.hash, Object.keys(scenes))
  // With a scene, the bandwidth goes to the picture first.
  if (seed !== undefined)
    return fetch(siteFile(scenes[seed] ?? ''))
      .then((response): Promise<Scene> => response.json())
      .catch(() => undefined)
  // Safari ignores a prefetch, and Firefox blocks it under `default-src 'none'`.
  if (navigator.vendor !== 'Google Inc.') return undefined
  // A preload link would serve only the page. These fill the HTTP cache, which the worker shares.
  for (const file of options.isPlayer ? [...boot, ...workload] : boot)
    document.head.append(Object.assign(document.createElement('link'), { rel: 'prefetch', href: siteFile(file) }))
  return undefined
}
