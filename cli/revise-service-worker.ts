import { createHash } from 'node:crypto'

/** The service worker lists the files that it caches, and browsers update only when its build ID changes. */
export function reviseServiceWorker(
  script: string,
  changes: Iterable<string | Uint8Array>,
  addedPaths: Iterable<string> = [],
): string {
  const [header = '', ...code] = script.split('\n')
  const list = JSON.parse(header.slice(header.indexOf('{'))) as { build: string; files: string[] }
  const hash = createHash('sha256').update(list.build)
  for (const change of changes) hash.update(change)
  const updated = {
    ...list,
    build: hash.digest('hex').slice(0, 16),
    files: [...new Set([...list.files, ...addedPaths])],
  }
  return [`self.wheelhouse = ${JSON.stringify(updated)}`, ...code].join('\n')
}
