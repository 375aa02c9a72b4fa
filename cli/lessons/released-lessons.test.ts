// What stored work needs from the archive of released lessons, and from the lessons that follow them.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { compareReleases } from '#common/lesson/editions/compare-releases.ts'
import { editionId } from '#common/lesson/editions/edition-id.ts'
import { editionsOf, readLessonArchive, trimArchive } from '#common/lesson/editions/lesson-archive.ts'
import { pickEdition } from '#common/lesson/editions/pick-edition.ts'
import { fitsLesson } from '#common/lesson/editions/recorded-scripts.ts'
import { faultCatalog } from '#common/lesson/incidents/draw-faults.ts'
import { incidentFiles } from '#common/lesson/incidents/incident-files.ts'
import { lessonRecording } from '#common/lesson/lesson-topology.ts'
import { archivedPuzzles } from '#common/lesson/puzzles/successor.ts'
import { readLesson } from '#common/lesson/read-lesson.ts'
import { samePage } from '#common/lesson/step-name.ts'
import { readRecording } from '#common/recording/read-recording.ts'
import type { AttemptRun, SetUpRange } from '#workers/contract/homework.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { expectedSetUp } from '#workers/lessons/homework/expected-inputs.ts'
import { lessonsIn, readLessonDirectory } from './lesson-directory.ts'
import { addRelease, archiveFile, readWithEditions, releasedLessons } from './released-lessons.ts'
import { nodePlatform } from './test-directory.ts'

/** As `LESSON/STEP`. Their links say that the lesson has no such step. */
const removedSteps: readonly string[] = []

const archive = releasedLessons()
const lessons = lessonsIn('public/lessons').map(({ id, directory }) =>
  readWithEditions(id, readLessonDirectory(directory), 1),
)
const editionsSince = (lesson: Lesson, release: string): Lesson[] =>
  [lesson, ...(lesson.earlierEditions ?? [])].filter(({ edition }) =>
    edition?.releases.some((one) => compareReleases(one, release) >= 0),
  )
const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12)

/** All that decides a lesson's hidden inputs. Verification expects a baseline only if the run has one. */
function scriptsDigest({ cluster, variables, assets, isTroubleshooting, pages }: Lesson): string {
  const scripts = pages.map(({ setUp, fault, file, traffic, verify }) => [setUp, fault, file?.text, traffic, verify])
  return digestOf([{ ...cluster, kubernetesVersion: undefined }, variables, assets, isTroubleshooting, scripts])
}

/** A run that has set up every page, and then run every check. */
async function dryRun(lesson: Lesson): Promise<AttemptRun> {
  const surroundings = { ...nodePlatform, fail: () => undefined }
  const inputs: object[] = []
  const setUps: SetUpRange[] = []
  for (const page of lesson.pages.keys()) {
    const from = inputs.length
    inputs.push(...(await expectedSetUp(surroundings, lesson, page)))
    setUps.push({ from, to: inputs.length, readyAtMs: 0 })
  }
  const checks = lesson.pages.flatMap(({ verify }) => verify ?? [])
  const pages = lesson.pages.map((page) => ({ ...page, setUp: checks }))
  for (const input of await expectedSetUp(surroundings, { ...lesson, pages }, pages.length - 1))
    if (input.type === 'script' && checks.some(({ name }) => name === input.name)) inputs.push(input)
  const recording = { ...lessonRecording(lesson), inputs: inputs.map((input) => ({ ...input, atMs: 0 })) }
  return { recording: readRecording(recording), setUps }
}

it('has every release in the changelog: run `npm run lessons:archive` for a new one', () => {
  const releases = readFileSync('CHANGELOG.md', 'utf8').match(/(?<=^## )(?!0\.1\.0)\d+\.\d+\.\d+/gm) ?? ['none']
  expect(Object.keys(archive.releases)).toEqual(expect.arrayContaining(releases))
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
  const stale = lessons.filter(({ earlierEditions }) => earlierEditions?.[0]?.edition?.releases.includes(version))
  expect(stale.map(({ id }) => id)).toEqual([])
})

it('refuses to replace a release, to add a development version, or to read a damaged file', () => {
  expect(() => addRelease(archive, '1.0.0', new Map())).toThrow('the archive already has')
  expect(() => addRelease(archive, '99.0.0-dev', new Map())).toThrow('is not a release')
  expect(() => readLessonArchive(Buffer.from('<html>'))).toThrow('the file is damaged')
})

it('gives a SCORM package every edition of its own lessons, and nothing else', () => {
  const zip = trimArchive(readFileSync(archiveFile), ['services'])
  const idsIn = (one: typeof archive) =>
    editionsOf(one, 'services', new Map()).map(({ id, releases }) => [id, releases])
  expect(idsIn(readLessonArchive(zip))).toEqual(idsIn(archive))
  expect(zip.length).toBeLessThan(50_000)
})

it('keeps the key of every released lesson', () => {
  const keys = Object.values(archive.releases).flatMap((one) => Object.keys(one))
  expect(keys.filter((key) => !archivedPuzzles.has(key) && !lessons.some(({ id }) => id === key))).toEqual([])
})

it('keeps the name of every step: give a retitled one its earlier name with the key `name`', () => {
  const lost = lessons.flatMap((lesson) =>
    editionsSince(lesson, '1.0.0').flatMap((edition) =>
      edition.pages.flatMap(({ name }, page) =>
        samePage(edition, page, lesson) < 0 || (!name && edition.pages.length > 1) ? `${lesson.id}/${name}` : [],
      ),
    ),
  )
  expect(new Set(lost)).toEqual(new Set(removedSteps))
})

it('keeps each revision, on which SCORM marks depend, and lists no earlier set-ups', () => {
  const faulty = lessons.filter(
    (lesson) =>
      lesson.pages.some((page) => page.earlierSetUps) ||
      editionsSince(lesson, '1.0.0').some(({ revision }) => revision !== lesson.revision),
  )
  expect(faulty.map(({ id }) => id)).toEqual([])
})

it('finds the scripts of every edition from its recorded inputs alone', async () => {
  for (const lesson of lessons) {
    const editions = new Map(editionsSince(lesson, '0.4.0').map((one) => [scriptsDigest(one), one]))
    for (const [digest, edition] of editions.size > 1 ? editions : []) {
      const run = await dryRun(edition)
      const found = [fitsLesson(run, edition), scriptsDigest(pickEdition(lesson, { run }))]
      expect.soft(found, `${lesson.id} ${edition.edition?.releases[0]}`).toEqual([true, digest])
    }
  }
})

// The archive does not hold the shell helpers, the player's own scripts or the generated incidents. Hand-ins record them, and
// verify only while they stay the same. Add a helper or an incident edition instead of changing one.
it('runs the same scripts for the lessons and incidents of 1.0.0', async () => {
  const scriptsOf = async (lesson: Lesson) =>
    (await dryRun(lesson)).recording.inputs.flatMap((input) =>
      input.type === 'script' ? [input.machine, input.name, input.text] : [],
    )
  const released = Object.keys(archive.releases['1.0.0'] ?? {}).flatMap((key) =>
    lessons.filter(({ id }) => id === key).map((lesson) => pickEdition(lesson, { assignedRelease: '1.0.0' })),
  )
  const faults = faultCatalog.filter(({ edition = 1 }) => edition <= 2)
  const incident = readLesson('incident', incidentFiles({ edition: 2, difficulty: 'hard', seed: 1 }, faults), 1)
  expect.soft(digestOf(await Promise.all(released.map(scriptsOf)))).toBe('666480a216de')
  expect(digestOf(await scriptsOf(incident))).toBe('b9f3ab416b0c')
})

it('identifies an edition by the FNV-1a of its sorted files', () => {
  expect(
    editionId(
      new Map([
        ['b', Buffer.from('2')],
        ['a', Buffer.from('1')],
      ]),
    ),
  ).toBe('020d940d')
})
