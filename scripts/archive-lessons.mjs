// Adds a release's built-in lessons to the archive of released lessons.
// Usage: npm run lessons:archive [-- CHECKOUT]
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { lessonsIn, readLessonDirectory } from '../cli/lessons/lesson-directory.ts'
import { addRelease, archiveFile, releasedLessons } from '../cli/lessons/released-lessons.ts'
import { packArchive } from '../common/lesson/editions/lesson-archive.ts'

const [checkout = '.'] = process.argv.slice(2)
try {
  const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'))
  const directories = lessonsIn(join(checkout, 'public/lessons'))
  const lessons = new Map(directories.map(({ id, directory }) => [id, readLessonDirectory(directory)]))
  const before = existsSync(archiveFile) ? releasedLessons() : { releases: {}, trees: {}, contents: {} }
  const zip = packArchive(addRelease(before, version, lessons))
  writeFileSync(archiveFile, zip)
  console.log(
    `Archived the ${lessons.size} lessons of ${version}. The archive has ${Math.round(zip.length / 1000)} kB.`,
  )
} catch (error) {
  console.error(`error: ${error.message}`)
  process.exitCode = 1
}
