// The command that installs a dropped folder.
import { decodeBytesLossy } from '#common/lesson/decode-bytes.ts'
import { quoteListedPath } from '#common/lesson/shell-quote.ts'

import { comesFirst, fileCommand } from '../file-command.ts'

type Files = readonly (readonly [path: string, content: Blob])[]

/** What `kubectl apply -R` reads. */
const readByKubectl = /\.(ya?ml|json)$/
const projectFile = /(^|\/)(Chart\.yaml|kustomization\.ya?ml|Kustomization)$/

const maxListed = 60

/** Undefined if it has no manifests, or only those of charts and kustomizations further down, of which the user must choose one. */
export async function folderCommand(directory: string, files: Files): Promise<string | undefined> {
  const projects = files.map(([path]) => path).filter((path) => projectFile.test(path))
  const top = projects.find((path) => !path.includes('/'))
  if (top)
    return fileCommand(`${directory}/${top}`, { type: top === 'Chart.yaml' ? 'chart' : 'kustomization', directory })
  const candidates = files.filter(([path]) => readByKubectl.test(path))
  const manifests: { readonly path: string; readonly isFirst: boolean }[] = []
  for (const [path, content] of candidates) {
    if (projects.some((one) => path.startsWith(one.replace(/[^/]*$/, '')))) continue
    const text = decodeBytesLossy(new Uint8Array(await content.arrayBuffer()))
    if (/^\s*"?apiVersion"?:/m.test(text) && /^\s*"?kind"?:/m.test(text))
      manifests.push({ path, isFirst: comesFirst.test(text) })
  }
  const isWhole =
    manifests.length === candidates.length &&
    (manifests.length > maxListed || !manifests.some(({ isFirst }) => isFirst))
  if (manifests.length === 0 || (!isWhole && manifests.length > maxListed)) return undefined
  if (isWhole) return `kubectl apply -R -f ${quoteListedPath(directory)}`
  const ordered = manifests.toSorted((a, b) => Number(b.isFirst) - Number(a.isFirst))
  return `kubectl apply ${ordered.map(({ path }) => `-f ${quoteListedPath(`${directory}/${path}`)}`).join(' ')}`
}
