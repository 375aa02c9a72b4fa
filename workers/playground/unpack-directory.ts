// Unpacks a directory that the page zipped.

import { base64Bytes } from '../apimachinery/base64.ts'
import { fromUtf8 } from '../apimachinery/utf8.ts'
import { readZip, ZipError } from '../lib/read-zip.ts'
import { absolutePath } from '../os/fs/path.ts'

const maxBytes = 32 * 2 ** 20

/** `text` is a link's target. A `mode` of 0 is unknown. */
export type Unpacked = {
  readonly type: 'file' | 'directory' | 'symlink'
  readonly path: string
  readonly text: string
  readonly mode: number
}

export function textsOf(entries: readonly Unpacked[]): [path: string, text: string][] {
  return entries.filter(({ type }) => type !== 'directory').map(({ path, text }) => [path, text])
}

/** An archive that is damaged or too large is kept whole as `DIRECTORY.zip`. */
export async function unpackDirectory(directory: string, base64: string): Promise<Unpacked[]> {
  const zip = Uint8Array.from(base64Bytes(base64) ?? [])
  let bytes = 0
  try {
    const files = await readZip(zip, (name, size) => {
      if ((bytes += size) > maxBytes) throw new ZipError('is too large', name)
      return true
    })
    return files.map(({ name, content, isLink, mode }) => ({
      type: name.endsWith('/') ? 'directory' : isLink ? 'symlink' : 'file',
      path: directory + absolutePath('/', name),
      text: fromUtf8(content),
      mode,
    }))
  } catch (error) {
    if (!(error instanceof ZipError)) throw error
    return [{ type: 'file', path: `${directory}.zip`, text: fromUtf8(zip), mode: 0 }]
  }
}
