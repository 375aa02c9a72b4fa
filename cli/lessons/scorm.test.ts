import { strFromU8, strToU8 } from 'fflate'
import { describe, expect, it } from 'vitest'
import { type Attempt, newAttempt } from '#common/lesson/engine/attempt.ts'
import { assignmentQuery, readAssignment } from '#common/lesson/homework/assignment.ts'
import { homeworkLimits } from '#common/lesson/homework/limits.ts'
import { lessonLimits } from '#common/lesson/lesson-files.ts'
import {
  examMarks,
  type ItemMarks,
  lessonMarks,
  mergeMarks,
  reportOf,
  shortDigest,
} from '#common/lesson/scorm/marks.ts'
import { packScorm } from '#common/lesson/scorm/pack-scorm.ts'
import { unzipFiles } from '#common/lesson/unzip.ts'
import { runCommand } from '../command.ts'
import { exportCommand } from '../commands/export.ts'
import { homeworkLesson } from './testing/homework-lesson.ts'

describe('marks', () => {
  const entries = homeworkLesson.pages.map(() => ({ from: { inputCount: 0, atMs: 0 }, isStarted: true }))
  const start = { ...newAttempt('settings', homeworkLesson, false), entries, answers: { '2.0': [1] } }
  const marks = (...changes: Partial<Attempt>[]): ItemMarks[] => [
    lessonMarks(
      'settings',
      homeworkLesson,
      changes.map((change) => ({ ...start, ...change })),
    ),
  ]

  it.each([
    [[], undefined, false],
    [[{ passed: [0] }], 33.33, false],
    [[{ passed: [0, 1, 2], shown: [1] }], 66.67, true],
    [[{ passed: [0, 1, 2], shown: [1] }, { passed: [1] }], 100, true],
    [[{ passed: [0], revision: 2 }], undefined, false],
  ])('of the attempts %j score %s', (attempts, score, isComplete) => {
    expect(reportOf(marks(...attempts))).toMatchObject({ score, isComplete })
  })

  it('add up across computers, but not across revisions or from damaged data', () => {
    const { suspendData } = reportOf(marks({ passed: [0, 2] }))
    expect(reportOf(mergeMarks(marks({ passed: [0, 1], shown: [0] }), suspendData)).score).toBe(100)
    const revised = [lessonMarks('settings', { ...homeworkLesson, revision: 2 }, [])]
    expect(mergeMarks(revised, suspendData)).toEqual(revised)
    expect(mergeMarks(marks(), `{};${suspendData}x`)).toEqual(marks())
  })

  it('keep the best exam, with a point for each task', () => {
    const { suspendData } = reportOf([examMarks('exam', 1, 4, 75)])
    // 3 of 4 + 3 points.
    expect(reportOf(mergeMarks([examMarks('exam', 1, 4, 10), ...marks()], suspendData)).score).toBe(42.86)
  })

  it('of the largest assignment fit into suspend_data', () => {
    const items = (markOf: (at: number) => number): ItemMarks[] =>
      Array.from({ length: homeworkLimits.items }, (_, item) => ({
        item: '',
        id: shortDigest(String(item)),
        steps: Array.from({ length: lessonLimits.steps + 2 }, (_, at) => ({ mark: markOf(item * at), points: 1 })),
      }))
    const [worked, untouched] = [items((at) => at % 3), items(() => 0)]
    const { suspendData } = reportOf(worked)
    expect(suspendData.length).toBeLessThan(4096)
    expect(mergeMarks(untouched, suspendData)).toEqual(worked)
  })
})

describe('a package', () => {
  const site: Record<string, string> = {
    'files.json': '["index.html","lessons/catalog.json"]',
    'index.html': '<script src="main.js"></script>',
    'lessons/catalog.json': '[{"lessons":[{"key":"added"}]}]',
  }
  const pack = (item: string, signal = new AbortController().signal) =>
    packScorm({
      assignment: { title: '3주차 <b> & "x"', seed: 1, items: [item] },
      fragment: '',
      read: async (path) => strToU8(site[path] ?? ''),
      onProgress: () => undefined,
      signal,
    })

  it('lists all its files in the manifest, and escapes the title', async () => {
    const files = await unzipFiles('package', await pack('added'))
    const manifest = strFromU8(files.get('imsmanifest.xml') ?? new Uint8Array())
    const listed = [...manifest.matchAll(/<file href="(.+)"/g)].map(([, path]) => path)
    expect(listed).toEqual(['launch.html', 'index.html', 'lessons/catalog.json', 'lessons/added.zip'])
    expect(new Set(files.keys())).toEqual(new Set(['imsmanifest.xml', ...listed]))
    expect(manifest).toContain('<title>3주차 &#60;b&#62; &#38; &#34;x&#34;</title>')
  })

  it('rejects a lesson that it would lack, and can be canceled', async () => {
    await expect(pack('other')).rejects.toThrow('no such lesson')
    await expect(pack('https://lessons.test/a.zip')).rejects.toThrow('cannot depend on a URL')
    await expect(pack('added', AbortSignal.abort())).rejects.toThrow('aborted')
  })

  it.each([
    ['site --scorm seed=1&item=a', 'writes a .zip file'],
    ['a.zip --widget --scorm seed=1&item=a', 'cannot be combined'],
    ['a.zip --scorm https://site.test/?assignment=A', 'seed must be a number'],
    ['a.zip --scorm seed=1&item=packed:00#lesson1:AAAA', 'missing or altered'],
  ])('is not written by export %s', async (args, message) => {
    const output: string[] = []
    const write = (text: string): void => void output.push(text)
    const io = { stdout: write, stderr: write, interrupted: async () => {} }
    expect(await runCommand(exportCommand, args.split(' '), io)).toBe(2)
    expect(output[0]).toContain(message)
  })
})

it('has show-me in a link only if it is off', () => {
  for (const query of ['assignment=A&seed=1&item=a', 'assignment=A&seed=1&show-me=off&item=a'])
    expect(assignmentQuery(readAssignment(query))).toBe(query)
  expect(() => readAssignment('seed=1&item=a&show-me=no')).toThrow('show-me must be on or off')
})

it('keeps the release in the link', () => {
  const query = 'assignment=A&seed=1&release=1.1.0&item=a'
  expect(assignmentQuery(readAssignment(query))).toBe(query)
  expect(() => readAssignment('seed=1&item=a&release=latest')).toThrow('release must be a version')
})
