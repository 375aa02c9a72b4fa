import { strFromU8, type Zippable, zipSync } from 'fflate'
import { homeArchive } from '#common/recording/home-files.ts'
import type { ExportedFile } from '#workers/contract/files.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'

/** What fits into one input as base64, even if it does not compress. */
export const maxArchiveBytes = 8_500_000

const unix = 3

/** The first inputs of a cluster that starts with these files. Undo does not take them back. */
export function homeInputs(files: readonly Required<ExportedFile>[]): RecordedInput[] {
  const archives: Zippable[] = []
  let freeBytes = 0
  for (const { name, mode, content } of files) {
    const bytes = content.length + 6 * name.length + 100
    if (bytes > freeBytes) {
      archives.push({})
      freeBytes = maxArchiveBytes
    }
    freeBytes -= bytes
    Object.assign(archives.at(-1) ?? {}, { [name]: [content, { os: unix, attrs: mode * 2 ** 16 }] })
  }
  return archives.map((archive) => ({
    atMs: 0,
    type: 'file',
    name: homeArchive,
    base64: btoa(strFromU8(zipSync(archive), true)),
  }))
}
