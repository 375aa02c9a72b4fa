import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { catalogPath } from '../../common/lesson/catalog.ts'
import { unzipFiles } from '../../common/lesson/unzip.ts'
import { reviseServiceWorker } from '../revise-service-worker.ts'
import { bundleLessons } from './bundle.ts'

/** The files that add the lessons in `course` to the built site, ahead of the built-in ones. */
export function courseFiles(site: string, course: string): Map<string, Uint8Array> {
  const files = bundleLessons(course, JSON.parse(readFileSync(join(site, catalogPath), 'utf8')))
  const script = readFileSync(join(site, 'service-worker.js'), 'utf8')
  return files.set('service-worker.js', Buffer.from(reviseServiceWorker(script, files.values(), files.keys())))
}

export function writeFiles(directory: string, files: ReadonlyMap<string, Uint8Array>): void {
  for (const [path, content] of files) writeFileSync(join(directory, path), content)
}

/** Calls `read` with a directory, or with a zip's content in a temporary directory that is named after the zip. */
export async function withDirectory<T>(path: string, read: (directory: string) => T): Promise<T> {
  if (!/\.zip$/i.test(path) || !statSync(path, { throwIfNoEntry: false })?.isFile()) return read(path)
  const files = await unzipFiles(path, readFileSync(path))
  const temporary = mkdtempSync(join(tmpdir(), 'wheelhouse-course-'))
  const root = join(temporary, basename(path).replace(/^\.*|\.zip$/gi, '') || 'lesson')
  try {
    for (const name of files.keys()) mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFiles(root, files)
    return read(root)
  } catch (error) {
    throw new Error((error as Error).message.replaceAll(root, path), { cause: error })
  } finally {
    rmSync(temporary, { recursive: true, force: true })
  }
}
