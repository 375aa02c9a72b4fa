import { strFromU8 } from 'fflate'
import { checksumOf } from '../checksum.ts'
import type { LessonFiles } from '../lesson-files.ts'

/** Distinguishes the editions of one lesson. Attempts store it, so it must not change between releases. */
export function editionId(files: LessonFiles): string {
  const entries = [...files].map(([path, bytes]) => `${path}\0${strFromU8(bytes, true)}\0`)
  return checksumOf(entries.sort().join(''))
}
