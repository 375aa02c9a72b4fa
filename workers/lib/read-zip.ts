// The one zip reader. zip.js verifies each file's size and CRC-32, and loads on first use. It waits for real streams, so a
// simulated program calls this inside `host.load`.

declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => { decode(bytes: Uint8Array): string }

/** The name of a directory ends with a slash. The content of a symbolic link is its target. */
export type ZipEntry = {
  readonly name: string
  readonly content: Uint8Array
  readonly isLink: boolean
  /** The permissions, or 0 if the archive was not made on Unix. */
  readonly mode: number
}

export class ZipError extends Error {
  /** The entry that cannot be read. Undefined if the archive has no valid directory. */
  readonly entry: string | undefined

  constructor(problem: string, entry?: string) {
    super(entry === undefined ? `not a valid zip file: ${problem}` : `${entry} ${problem}`)
    this.entry = entry
  }
}

/** `accept` sees each entry before it is expanded, and can throw to enforce a limit. Names are not checked. */
export async function readZip(bytes: Uint8Array, accept: (name: string, size: number) => boolean): Promise<ZipEntry[]> {
  const zip = await import('@zip.js/zip.js/lib/zip-core-custom.js')
  const reader = new zip.ZipReader(new zip.Uint8ArrayReader(bytes), {
    useWebWorkers: false,
    checkCrc32: true,
    decodeText: decodeName,
    filenameValidation: 'tolerant',
  })
  const listed = await reader.getEntries().catch((error: Error) => {
    throw new ZipError(error.message)
  })
  const entries: ZipEntry[] = []
  for (const entry of listed) {
    const name = entry.directory ? entry.filename.replace(/\/?$/, '/') : entry.filename
    if (!accept(name, entry.uncompressedSize)) continue
    if (entry.encrypted) throw new ZipError('is encrypted. Make the zip without a password', name)
    const reading = entry.directory
      ? Promise.resolve(new Uint8Array())
      : entry.getData<Uint8Array>(new zip.Uint8ArrayWriter())
    const content = await reading.catch((error: Error) => {
      const problem =
        error.message === zip.ERR_UNSUPPORTED_COMPRESSION
          ? 'uses an unsupported compression method. Make the zip with Deflate'
          : `is damaged: ${error.message}`
      throw new ZipError(problem, name)
    })
    entries.push({
      name,
      content,
      isLink: entry.symlink,
      mode: entry.versionMadeBy >> 8 === 3 ? (entry.externalFileAttributes >>> 16) & 0o777 : 0,
    })
  }
  return entries
}

/**
 * A name without the UTF-8 flag is in the encoding of the system that wrote it: UTF-8 on Linux and macOS, and CP949 on
 * Korean Windows. Undefined leaves it to the format's default, CP437.
 */
function decodeName(bytes: Uint8Array): string | undefined {
  for (const encoding of ['utf-8', 'euc-kr']) {
    try {
      const name = new TextDecoder(encoding, { fatal: true }).decode(bytes)
      // Node.js decodes some invalid bytes as control characters.
      if (!/\p{Cc}/u.test(name)) return name
    } catch {
      // The bytes are not valid in this encoding.
    }
  }
  return undefined
}
