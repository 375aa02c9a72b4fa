// Reads a zip with zip.js, which verifies each file's size and CRC-32. The library loads on first use.
import { checkCourseSize } from './archive.ts'
import { joinPath, LessonError, type LessonFiles } from './lesson-files.ts'
import { resolveLinks } from './symbolic-links.ts'

declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => { decode(bytes: Uint8Array): string }

const ignored = /(^|\/)(__MACOSX|\.git)\//

export async function unzipFiles(name: string, bytes: Uint8Array): Promise<LessonFiles> {
  const zip = await import('@zip.js/zip.js/lib/zip-core-custom.js')
  const reader = new zip.ZipReader(new zip.Uint8ArrayReader(bytes), {
    useWebWorkers: false,
    checkCrc32: true,
    decodeText: decodeName,
    // `joinPath` checks the names, and the error names the file.
    filenameValidation: 'tolerant',
  })
  const files = new Map<string, Uint8Array>()
  const links = new Map<string, string>()
  let [count, totalBytes] = [0, 0]
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      // macOS stores Hangul decomposed, while index.json names it composed.
      const stored = entry.filename.replaceAll('\\', '/').normalize()
      if (entry.directory || stored.endsWith('/') || ignored.test(stored)) continue
      checkCourseSize(name, ++count, (totalBytes += entry.uncompressedSize))
      const path = joinPath('', stored)
      if (path === undefined) throw new LessonError(name, `${stored} is outside of the archive`)
      if (entry.encrypted) throw new LessonError(name, `${path} is encrypted. Make the zip without a password`)
      const content = await entry.getData(new zip.Uint8ArrayWriter()).catch((error: Error) => {
        const cause =
          error.message === zip.ERR_UNSUPPORTED_COMPRESSION
            ? 'uses an unsupported compression method. Make the zip with Deflate'
            : `is damaged: ${error.message}`
        throw new LessonError(name, `${path} ${cause}`)
      })
      if (entry.symlink) links.set(path, new TextDecoder('utf-8').decode(content).normalize())
      else files.set(path, content)
    }
  } catch (error) {
    throw error instanceof LessonError
      ? error
      : new LessonError(name, `not a valid zip file: ${(error as Error).message}`)
  }
  const resolved = [...resolveLinks(name, [...files.keys()], links)]
  return new Map(resolved.map(([path, target]) => [path, files.get(target) ?? new Uint8Array()]))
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
