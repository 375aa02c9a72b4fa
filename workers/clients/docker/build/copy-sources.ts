// The files that COPY and ADD take from the build context, an image, a URL or a here-document.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { unpackLayer } from '#workers/oci/layer.ts'
import { selectFiles } from '#workers/oci/select-files.ts'
import { attempt, ErrnoError } from '#workers/os/fs/errno.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import { basename } from '#workers/os/fs/path.ts'
import { DownloadError, download } from '#workers/os/net/download.ts'
import type { CopySource, StoredImage } from '#workers/protocols/containerd.ts'
import { ClientError, call } from '#workers/runtime-client/connection.ts'
import { uncompressed } from '#workers/runtime-client/image-archive.ts'
import type { Client } from '../client.ts'

/** `fs` has the context as its root, so that neither `..` nor a symlink leads out of it. */
export type BuildContext = { readonly fs: FileSystem; isIgnored(path: string): boolean }

const attributes = { path: '', uid: 0, gid: 0, paddingBytes: 0 }

export function textSource(name: string, data: string, mode = 0o644): CopySource {
  return { name, files: [{ ...attributes, type: 'file', data, mode }] }
}

export function directorySource(name: string, children: readonly CopySource[]): CopySource {
  const files = children.flatMap((child) =>
    child.files.map((file) => ({ ...file, path: `/${child.name}${file.path}` })),
  )
  return { name, files: [{ ...attributes, type: 'directory', data: '', mode: 0o755 }, ...files] }
}

/** The files belong to root. */
export function fromContext({ fs, isIgnored }: BuildContext, pattern: string): CopySource[] {
  const sources = attempt(() => selectFiles(fs, [pattern], isIgnored))
  if (!(sources instanceof ErrnoError))
    return sources.map(({ name, files }) => ({ name, files: files.map((file) => ({ ...file, uid: 0, gid: 0 })) }))
  throw sources.code === 'ENOENT'
    ? notFound(sources.path)
    : new ClientError(`error from sender: open ${sources.path.slice(1)}: ${sources.message.toLowerCase()}`)
}

export async function fromImage(
  client: Client,
  image: StoredImage,
  pattern: string,
  mayBeMissing: boolean,
): Promise<readonly CopySource[]> {
  const { sources } = await call(client, { type: 'Images.Read', image, patterns: [pattern] }).catch(
    (error: ClientError) => {
      const path = /^lstat (.*): no such file/.exec(error.message)?.[1]
      if (path === undefined) throw error
      if (mayBeMissing) return { sources: [] }
      throw notFound(path)
    },
  )
  return sources
}

function notFound(path: string): ClientError {
  return new ClientError(`failed to compute cache key: "${path}": not found`)
}

/** Undefined for a URL outside the simulated internet. */
export async function fromUrl({ host }: Client, url: string): Promise<CopySource | undefined> {
  if (/\.git(#|$)/.test(url)) throw new ClientError(notSupported('ADD of a Git repository'))
  try {
    return textSource(basename(url.replace(/[?#].*/, '')) || '__unnamed__', await download(host, url), 0o600)
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error
    if (error.notice) return undefined
    throw new ClientError(`failed to load cache key: ${error.message}`)
  }
}

/** ADD unpacks a local tar archive. */
export function extracted(source: CopySource): CopySource {
  const [file] = source.files
  const files = file?.type === 'file' ? unpackLayer(uncompressed(file.data, source.name)) : undefined
  if (!files?.length) return source
  return { name: source.name, files: [{ ...attributes, type: 'directory', data: '', mode: 0o755 }, ...files] }
}
