// The OCI distribution API on a directory, for the `registry` image and for pushes to the simulated internet.
// Unlike distribution: a blob is uploaded in one request, its digest is not verified, and the directory has a simpler layout.
import { at, listAt, parseJson, stringAt } from '../apimachinery/json-value.ts'
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import type { FileSystem } from '../os/fs/file-system.ts'
import { dirname } from '../os/fs/path.ts'
import type { HttpRequest, HttpResponse } from '../protocols/http.ts'
import { isDigest } from './image-format.ts'
import { digestOf } from './layer.ts'

export type RegistryStorage = { readonly fs: FileSystem; readonly root: string; readonly allowsDelete: boolean }

type Route = { readonly name: string; readonly part: string; readonly reference: string }

const routePattern =
  /^\/v2\/((?:[a-z0-9][a-z0-9._-]*\/)+)(manifests|blobs\/uploads|blobs|tags)\/((?:\w[\w.:-]*)?)(?:\?.*)?$/

export function parseRoute(path: string): Route | undefined {
  const [, name, part = '', reference = ''] = routePattern.exec(path) ?? []
  return name === undefined ? undefined : { name: name.slice(0, -1), part, reference }
}

function json(status: number, value: unknown, headers: HttpResponse['headers'] = {}): HttpResponse {
  return {
    status,
    headers: { 'content-type': 'application/json; charset=utf-8', ...headers },
    body: `${JSON.stringify(value)}\n`,
  }
}

/** Applies the query's `n` and `last` to a list, and links to the next page. */
function paged(url: string, names: readonly string[], body: (page: readonly string[]) => unknown): HttpResponse {
  const parameter = (name: string) => new RegExp(`[?&]${name}=([^&]+)`).exec(url)?.[1]?.replace(/%2f/gi, '/')
  const [count, last = ''] = [parameter('n'), parameter('last')]
  if (count !== undefined && !/^\d+$/.test(count))
    return registryError(400, 'PAGINATION_NUMBER_INVALID', 'invalid number of results requested')
  const rest = names.filter((name) => name > last).sort()
  const page = count === undefined ? rest : rest.slice(0, Number(count))
  const end = page.length < rest.length && page.at(-1)
  const next = end && `<${url.split('?')[0]}?last=${encodeURIComponent(end)}&n=${count}>; rel="next"`
  return json(200, body(page), next ? { link: next } : {})
}

export function registryError(
  status: number,
  code: string,
  message: string,
  headers?: HttpResponse['headers'],
): HttpResponse {
  return json(status, { errors: [{ code, message }] }, headers)
}

export function serveRegistry(storage: RegistryStorage, request: HttpRequest): HttpResponse {
  const result = attempt(() => respond(storage, request))
  const response =
    result instanceof ErrnoError
      ? registryError(500, 'UNKNOWN', `filesystem: ${result.path}: ${result.message.toLowerCase()}`)
      : result
  return {
    status: response.status,
    headers: { 'docker-distribution-api-version': 'registry/2.0', ...response.headers },
    body: request.method === 'HEAD' ? '' : response.body,
  }
}

function respond(storage: RegistryStorage, request: HttpRequest): HttpResponse {
  const { fs, root } = storage
  const [path = ''] = request.path.split('?')
  if (path === '/') return { status: 200, headers: {}, body: '' }
  if (path === '/v2')
    return { status: 301, headers: { location: '/v2/' }, body: '<a href="/v2/">Moved Permanently</a>.\n' }
  if (path === '/v2/') return json(200, {})
  if (path === '/v2/_catalog')
    return paged(request.path, repositoriesIn(fs, `${root}/repositories`, ''), (repositories) => ({ repositories }))
  const route = parseRoute(request.path)
  if (!route)
    return { status: 404, headers: { 'content-type': 'text/plain; charset=utf-8' }, body: '404 page not found\n' }
  const repository = new Repository(storage, route.name)
  const { reference } = route
  switch (`${request.method.replace('HEAD', 'GET')} ${route.part}`) {
    case 'GET tags':
      return repository.listTags(request.path)
    case 'GET manifests':
      return repository.readManifest(reference)
    case 'PUT manifests':
      return repository.writeManifest(reference, request.body)
    case 'DELETE manifests':
      return storage.allowsDelete && isDigest(reference) ? repository.deleteManifest(reference) : unsupportedOperation
    case 'GET blobs':
      return repository.readBlob(reference)
    case 'POST blobs/uploads':
      return request.path.includes('digest=')
        ? repository.writeBlob(request)
        : { status: 202, headers: { location: `${path}session?_state=0` }, body: '' }
    case 'PUT blobs/uploads':
      return repository.writeBlob(request)
    default:
      return unsupportedOperation
  }
}

const unsupportedOperation = registryError(405, 'UNSUPPORTED', 'The operation is unsupported.')
const unknownManifest = registryError(404, 'MANIFEST_UNKNOWN', 'manifest unknown')

function repositoriesIn(fs: FileSystem, directory: string, prefix: string): string[] {
  return fs.tryReaddir(directory).flatMap((name) => {
    if (name === '_manifests') return [prefix.slice(0, -1)]
    return name.startsWith('_') ? [] : repositoriesIn(fs, `${directory}/${name}`, `${prefix}${name}/`)
  })
}

class Repository {
  readonly #fs: FileSystem
  readonly #name: string
  readonly #blobs: string
  readonly #directory: string

  constructor({ fs, root }: RegistryStorage, name: string) {
    this.#fs = fs
    this.#name = name
    this.#blobs = `${root}/blobs`
    this.#directory = `${root}/repositories/${name}`
  }

  listTags(url: string): HttpResponse {
    if (!this.#fs.access(`${this.#directory}/_manifests`))
      return registryError(404, 'NAME_UNKNOWN', 'repository name not known to registry')
    const tags = this.#fs.tryReaddir(`${this.#directory}/_tags`)
    return paged(url, tags, (page) => ({ name: this.#name, tags: tags.length > 0 ? page : null }))
  }

  readManifest(reference: string): HttpResponse {
    const digest = isDigest(reference) ? reference : this.#fs.tryRead(`${this.#directory}/_tags/${reference}`)
    const body = isDigest(digest) ? this.#fs.tryRead(`${this.#directory}/_manifests/${digest}`) : undefined
    if (!digest || body === undefined) return unknownManifest
    return {
      status: 200,
      headers: { 'content-type': stringAt(parseJson(body), 'mediaType'), 'docker-content-digest': digest },
      body,
    }
  }

  writeManifest(reference: string, body: string): HttpResponse {
    const manifest = parseJson(body)
    const blobs = [at(manifest, 'config'), ...listAt(manifest, 'layers')].map((one) => at(one, 'digest'))
    if (reference === '' || !blobs.every(isDigest)) return registryError(400, 'MANIFEST_INVALID', 'manifest invalid')
    if (!blobs.every((one) => this.#has(one)))
      return registryError(400, 'MANIFEST_BLOB_UNKNOWN', 'blob unknown to registry')
    const digest = digestOf(body)
    this.#write(`${this.#directory}/_manifests/${digest}`, body)
    if (!isDigest(reference)) this.#write(`${this.#directory}/_tags/${reference}`, digest)
    return { status: 201, headers: { 'docker-content-digest': digest }, body: '' }
  }

  deleteManifest(digest: string): HttpResponse {
    const [manifest, tags] = [`${this.#directory}/_manifests/${digest}`, `${this.#directory}/_tags`]
    if (!this.#fs.access(manifest)) return unknownManifest
    this.#fs.unlink(manifest)
    for (const tag of this.#fs.tryReaddir(tags))
      if (this.#fs.tryRead(`${tags}/${tag}`) === digest) this.#fs.unlink(`${tags}/${tag}`)
    return { status: 202, headers: {}, body: '' }
  }

  readBlob(digest: string): HttpResponse {
    if (!this.#has(digest)) return registryError(404, 'BLOB_UNKNOWN', 'blob unknown to registry')
    const path = `${this.#blobs}/${digest}`
    const { data } = this.#fs.readContent(path)
    const headers = { 'content-length': `${this.#fs.stat(path).size}`, 'docker-content-digest': digest }
    return { status: 200, headers, body: typeof data === 'string' ? data : '' }
  }

  /** The layer of a public image has a length but no body, and becomes a sparse file. */
  writeBlob({ path, headers, body }: HttpRequest): HttpResponse {
    const digest = /[?&]digest=([^&]*)/.exec(path)?.[1]?.replace(/%3A/i, ':')
    if (!isDigest(digest)) return registryError(400, 'DIGEST_INVALID', 'provided digest did not match uploaded content')
    this.#write(`${this.#blobs}/${digest}`, body)
    if (body === '')
      this.#fs.truncate(`${this.#blobs}/${digest}`, Number(/^\d+$/.exec(headers['content-length'] ?? '')?.[0] ?? 0))
    this.#write(`${this.#directory}/_layers/${digest}`, '')
    return { status: 201, headers: { 'docker-content-digest': digest }, body: '' }
  }

  #has(digest: string): boolean {
    return (
      isDigest(digest) &&
      this.#fs.access(`${this.#directory}/_layers/${digest}`) &&
      this.#fs.access(`${this.#blobs}/${digest}`)
    )
  }

  #write(path: string, text: string): void {
    this.#fs.mkdir(dirname(path), { recursive: true })
    this.#fs.writeFile(path, text)
  }
}
