// Release 0.7.0 wrote these hand-ins. Their lessons have other set-ups or stricter checks now.
import { expect, it } from 'vitest'
import { builtInLesson } from '../../cli/lessons/simulated-class.ts'
import { nodePlatform } from '../../cli/lessons/test-directory.ts'
import { pickEdition } from '../../common/lesson/editions/pick-edition.ts'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { claimsOf } from '../../common/lesson/homework/verdict.ts'
import { verifyRuns } from '../../workers/lessons/homework/verify-runs.ts'
import { fixture } from './outcome.ts'

const { lessons } = readHandIn('file', Buffer.from(fixture('218ec32/saved/bitnami-lessons.hand-in.json')))

it.each(lessons)('verifies every step of $source', async ({ source, seed, revision, runs = '' }) => {
  const lesson = builtInLesson(source, seed)
  const scores = pickEdition(lesson, { assignedRelease: '0.7.0' }).pages.map(({ verify }) => (verify ? 1 : 0))
  expect(revision).toBe(lesson.revision)
  expect(await verifyRuns(nodePlatform, lesson, runs, scores)).toMatchObject({ scores })
})

it('rejects a set-up that no edition of the lesson has', async () => {
  const { source, seed, runs = '' } = lessons.find((one) => one.source === 'cka-helm-template') ?? expect.unreachable()
  const lesson = builtInLesson(source, seed)
  expect(await verifyRuns(nodePlatform, { ...lesson, earlierEditions: [] }, runs, [1])).toEqual({
    scores: [0],
    doubt: 'scripts',
  })
})

it('keeps the score of an answer that a later check rejects, and says so', async () => {
  const [work = expect.unreachable()] = readHandIn(
    'file',
    Buffer.from(fixture('218ec32/saved/drain.hand-in.json')),
  ).lessons
  const lesson = builtInLesson(work.source, work.seed)
  expect(await verifyRuns(nodePlatform, lesson, work.runs ?? '', claimsOf(lesson, work))).toMatchObject({
    scores: [1, 1, 1, 1, 0],
    passesOnlyIn: { 3: '0.7.0' },
  })
})
