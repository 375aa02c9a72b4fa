// The repository school/course, as GitHub's REST API and raw files serve it.
import { createHash } from 'node:crypto'

export type RepositoryFiles = Record<string, string | Uint8Array>

/** The content at a URL. `branches` may change between calls, and `main` is the default. */
export function gitHubFile(branches: Record<string, RepositoryFiles>, url: string): string | Uint8Array | undefined {
  const api = 'https://api.github.com/repos/school/course'
  if (url === api) return JSON.stringify({ default_branch: 'main' })
  for (const [branch, files] of Object.entries(branches)) {
    const hash = createHash('sha1')
    for (const [path, content] of Object.entries(files)) hash.update(path).update(content)
    const sha = hash.digest('hex')
    const tree = Object.entries(files).map(([path, { length }]) => ({
      path,
      type: 'blob',
      mode: '100644',
      size: length,
    }))
    const raw = `https://raw.githubusercontent.com/school/course/${sha}/`
    if (url === `${api}/commits?per_page=1&sha=${encodeURIComponent(branch)}`) return JSON.stringify([{ sha }])
    if (url === `${api}/git/trees/${sha}?recursive=1`) return JSON.stringify({ tree })
    if (url.startsWith(raw)) return files[decodeURIComponent(url.slice(raw.length))]
  }
  return undefined
}
