// Unpacks a directory that the page zipped.
import { unzipSync } from 'fflate'
import { base64Bytes } from '../apimachinery/base64.ts'
import { fromUtf8 } from '../apimachinery/utf8.ts'
import { absolutePath } from '../os/fs/path.ts'

const maxBytes = 32 * 2 ** 20

/** The files by absolute path. An archive that is damaged or too large is kept whole as `DIRECTORY.zip`. */
export function unpackDirectory(directory: string, base64: string): [path: string, text: string][] {
  const zip = Uint8Array.from(base64Bytes(base64) ?? [])
  let bytes = 0
  try {
    const files = unzipSync(zip, {
      filter: ({ name, originalSize }) => {
        bytes += originalSize
        if (bytes > maxBytes) throw new RangeError('too large')
        return !name.endsWith('/')
      },
    })
    return Object.entries(files).map(([path, content]) => [directory + absolutePath('/', path), fromUtf8(content)])
  } catch {
    return [[`${directory}.zip`, fromUtf8(zip)]]
  }
}
