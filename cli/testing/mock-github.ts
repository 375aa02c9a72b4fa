// The repository school/course, as GitHub's REST API and raw files serve it. Its former name is school/old-name.
import { createHash } from 'node:crypto'

type Entry = string | Uint8Array | { readonly link: string } | { readonly submodule: string }
export type RepositoryFiles = Record<string, Entry>

const api = 'https://api.github.com/repos/school/course'
const apiByFormerName = 'https://api.github.com/repos/school/old-name'
const apiById = 'https://api.github.com/repositories/42'

export class MockGitHub {
  /** API requests that are left in this hour. Redirects count too. */
  quota = 60
  /** A longer listing is truncated. */
  maxTreeEntries = 100_000
  /** The next request for each of these files gets a 429. */
  readonly throttled = new Set<string>()
  readonly #branches: Record<string, RepositoryFiles>

  /** `branches` may change between requests, and `main` is the default. */
  constructor(branches: Record<string, RepositoryFiles>) {
    this.#branches = branches
  }

  /** Like a browser's `fetch`, which either follows a redirect or hides its status and target. */
  readonly browserFetch = async (url: string, { redirect }: RequestInit): Promise<Response> => {
    const response = this.respond(url)
    const location = response.headers.get('location')
    if (!location) return response
    return redirect === 'manual'
      ? Response.error()
      : Object.defineProperty(this.respond(location), 'url', { value: location })
  }

  respond(url: string): Response {
    if (url.startsWith('https://api.github.com/') && this.quota-- <= 0)
      return empty(403, { 'x-ratelimit-remaining': '0' })
    if (url.startsWith(apiByFormerName)) return empty(301, { location: url.replace(apiByFormerName, apiById) })
    const endpoint = url.replace(apiById, api)
    if (endpoint === api) return Response.json({ url: api, default_branch: 'main' })
    for (const [branch, files] of Object.entries(this.#branches)) {
      const sha = commitOf(files)
      const raw = `https://raw.githubusercontent.com/school/course/${sha}/`
      if (endpoint === `${api}/commits?per_page=1&sha=${encodeURIComponent(branch)}`)
        return Response.json([{ sha, url: `${api}/commits/${sha}` }])
      if (endpoint === `${api}/git/trees/${sha}?recursive=1`) return this.#tree(files)
      if (url.startsWith(raw)) return this.#file(files, decodeURIComponent(url.slice(raw.length)))
    }
    return empty(404)
  }

  #tree(files: RepositoryFiles): Response {
    const tree = Object.entries(files).map(([path, entry]) => {
      const size = contentOf(entry)?.length
      if (size === undefined) return { path, type: 'commit', mode: '160000' }
      return { path, type: 'blob', mode: typeof entry === 'object' && 'link' in entry ? '120000' : '100644', size }
    })
    return Response.json({ tree: tree.slice(0, this.maxTreeEntries), truncated: tree.length > this.maxTreeEntries })
  }

  #file(files: RepositoryFiles, path: string): Response {
    if (this.throttled.delete(path)) return empty(429, { 'retry-after': '1' })
    const content = contentOf(files[path])
    return content === undefined ? empty(404) : new Response(Buffer.from(content))
  }
}

function empty(status: number, headers: Record<string, string> = {}): Response {
  return new Response(null, { status, headers })
}

function contentOf(entry: Entry | undefined): string | Uint8Array | undefined {
  if (typeof entry !== 'object' || entry instanceof Uint8Array) return entry
  return 'link' in entry ? entry.link : undefined
}

function commitOf(files: RepositoryFiles): string {
  const hash = createHash('sha1')
  for (const [path, entry] of Object.entries(files)) hash.update(path).update(contentOf(entry) ?? '')
  return hash.digest('hex')
}
