import { expect, it } from 'vitest'
import { assignmentQuery } from '../../common/lesson/homework/assignment.ts'
import { detailSheet } from '../../common/lesson/homework/class-sheets.ts'
import { commonMistakes, stuckSteps, tallies } from '../../common/lesson/homework/class-statistics.ts'
import { classTable, type Submission } from '../../common/lesson/homework/class-table.ts'
import { csvText } from '../../common/lesson/homework/csv-text.ts'
import { handInText } from '../../common/lesson/homework/hand-in.ts'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { summarize } from '../../common/lesson/homework/row-summary.ts'
import { claimsOf } from '../../common/lesson/homework/verdict.ts'
import { verifyRuns } from '../../workers/lessons/homework/verify-runs.ts'
import { habitsOf, handInOf, simulateWork, withEditedScore } from './simulated-class.ts'
import { nodePlatform } from './test-directory.ts'
import { homeworkLesson } from './testing/homework-lesson.ts'

it('reports the known mistakes of a class of 30', { timeout: 600_000 }, async () => {
  const lesson = homeworkLesson
  const assignment = assignmentQuery({ title: 'Week 3', seed: lesson.seed, items: [lesson.id] })
  const submissions: Submission[] = []
  for (let id = 0; id < 30; id++) {
    const work = await simulateWork(lesson, habitsOf(id))
    // Students 10, 20 and 30 give up at the last step, and the last of them edits the file.
    const text = handInText(handInOf(`학생 ${id + 1}`, [id === 29 ? withEditedScore(work) : work], assignment))
    submissions.unshift({ id, fileName: `${id + 1}.json`, handIn: readHandIn('file', Buffer.from(text)) })
  }
  const table = classTable(submissions as [Submission], [{ source: lesson.id, seed: lesson.seed, lesson }])
  const verifications = new Map()
  for (const work of table.rows.flatMap(({ handIn }) => handIn.lessons))
    verifications.set(work, await verifyRuns(nodePlatform, lesson, work.runs ?? '', claimsOf(lesson, work)))

  const summaries = table.rows.map((row) => summarize(table, row, verifications))
  expect(summaries.map(({ score, verified, edited, unverified }) => [score, verified, edited, unverified])).toEqual(
    Array.from({ length: 30 }, (_, id) => {
      const verified = id % 10 === 9 ? 2 : 3
      // Every sixth uses Show me once.
      return [verified - Number(id % 6 === 5), verified, Number(id === 29), 0]
    }),
  )
  expect(tallies(table).map(({ counts, right }) => [counts, right])).toEqual([
    [[15, 15, 0], 15],
    [[6, 24, 0], 24],
    [[0, 27], 27],
  ])
  // Every third takes a hint, and every fourth makes a mistake: 10 + 7 - 2. Student 10 only gives up.
  expect(
    stuckSteps(table, verifications).map(({ column, stuck, signs }) => [column.page, stuck, Object.fromEntries(signs)]),
  ).toEqual([
    [2, 16, { unsolved: 3, hints: 10, retries: 7, mistakes: 7 }],
    [1, 5, { showMe: 5 }],
  ])
  expect(commonMistakes(table)).toMatchObject([{ students: 7, text: { en: 'That is another tier' } }])
  const lines = csvText(detailSheet(table, verifications, ({ page }) => `${page + 1}`)).split('\r\n')
  expect(lines).toHaveLength(32)
  expect(lines[30]?.split(',', 32).join(',')).toBe(
    '학생 30,30.json,2026-03-02T09:30:00Z,3,1,2,1,0,1,verified,wrong,0,0,0,0,1,verified,wrong,0,1,0,0,1,edited,,1,0,0,0,,3,edited',
  )
})
