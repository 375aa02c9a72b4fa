import { mkdirSync, statSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { isPackedItem, queryOfLink, readAssignment } from '#common/lesson/homework/assignment.ts'
import { packedItem } from '#common/lesson/homework/packed-item.ts'
import { packScorm } from '#common/lesson/scorm/pack-scorm.ts'
import { unzipFiles } from '#common/lesson/unzip.ts'
import type { Io } from '../command.ts'
import { asUsage, type Flags, UsageError } from '../flags.ts'
import { builtSite } from '../site.ts'
import { courseFiles, withDirectory } from './add-course.ts'

/** Writes the file last, so that an error or Ctrl-C during packing leaves none. */
export async function exportScorm(file: string, flags: Flags, io: Io): Promise<number> {
  for (const flag of ['widget', 'lesson-sources'])
    if (flags.has(flag)) throw new UsageError(`--scorm cannot be combined with --${flag}`)
  const existing = statSync(file, { throwIfNoEntry: false })
  if (!/\.zip$/i.test(file) || existing?.isDirectory())
    throw new UsageError(`--scorm writes a .zip file, got "${file}"`)
  if (existing && !flags.has('force')) throw new Error(`${file} exists. Use --force to replace it`)
  const [fragment = ''] = /#.*/s.exec(flags.text('scorm').trim()) ?? []
  const assignment = asUsage(() => readAssignment(queryOfLink(flags.text('scorm'))))
  await checkPackedLessons(assignment.items.filter(isPackedItem), fragment)
  const site = builtSite()
  const course = flags.has('course')
    ? await withDirectory(flags.text('course'), (root) => courseFiles(site, root))
    : undefined
  let shownQuarters = 0
  const zip = await packScorm({
    assignment,
    fragment,
    read: async (path) => course?.get(path) ?? readFile(join(site, path)),
    onProgress(done, total) {
      const quarters = Math.floor((4 * done) / total)
      if (quarters > shownQuarters) io.stderr(`Packed ${done} of ${total} files\n`)
      shownQuarters = quarters
    },
  })
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, zip)
  io.stdout(`Exported the SCORM 1.2 package to ${resolve(file)} (${(zip.length / 1e6).toFixed(1)} MB)\n`)
  return 0
}

async function checkPackedLessons(items: readonly string[], fragment: string): Promise<void> {
  const payloads = /^#lesson1:(.+)/.exec(fragment)?.[1]?.split('.', items.length) ?? []
  const found = await Promise.all(
    payloads.map((payload) =>
      unzipFiles('link', new Uint8Array(Buffer.from(payload, 'base64url'))).then(packedItem, () => ''),
    ),
  )
  if (!items.every((item) => found.includes(item)))
    throw new UsageError('assignment link: a lesson after the "#" is missing or altered. The link may be incomplete')
}
