// Unpacks a directory that the page zipped.

import { base64Bytes } from '../apimachinery/base64.ts'
import { fromUtf8 } from '../apimachinery/utf8.ts'
import { readZip, ZipError } from '../lib/read-zip.ts'
import { absolutePath } from '../os/fs/path.ts'

const maxBytes = 32 * 2 ** 20

/** The files by absolute path. An archive that is damaged or too large is kept whole as `DIRECTORY.zip`. */
export async function unpackDirectory(directory: string, base64: string): Promise<[path: string, text: string][]> {
  const zip = Uint8Array.from(base64Bytes(base64) ?? [])
  let bytes = 0
  try {
    const files = await readZip(zip, (name, size) => {
      if ((bytes += size) > maxBytes) throw new ZipError('is too large', name)
      return !name.endsWith('/')
    })
    return files.map(({ name, content }) => [directory + absolutePath('/', name), fromUtf8(content)])
  } catch (error) {
    if (!(error instanceof ZipError)) throw error
    return [[`${directory}.zip`, fromUtf8(zip)]]
  }
}
