// Two students share a browser with two tabs, and move at random through a lesson and a homework. After every move, a step still has
// what its student typed and applied there, and nothing of the other's. A hand-in holds only its own student's inputs.
// The tabs take turns, because only one page runs at a time. The seed fixes the choices, and a failure prints the moves.
import { expect, it, onTestFailed } from 'vitest'
import { readableRuns } from '../../common/lesson/homework/packed-runs.ts'
import { Random } from '../../workers/simulation/random.ts'
import { caseCount } from '../../workers/simulation/testing/soak.ts'
import { becomeStudent } from './become-student.ts'
import { enterLesson, lessonPlayer } from './open-lesson.ts'
import { eventually, openPage, type Page } from './open-page.ts'

/** Its first three steps each supply another version of one file. */
const course = 'rolling-update'
const homework = 'first-pod'
const link = `?assignment=Week&seed=1&item=${homework}`
const students = ['student-a', 'student-b']
const markers = (text: string): string[] => text.match(/student-[ab]-\d+/g) ?? []

async function modules() {
  return {
    player: await lessonPlayer(),
    ...(await import('../../src/app/runs/open-place.ts')),
    ...(await import('../../src/bridge/files/connect-files.ts')),
    ...(await import('../../src/features/lessons/homework/ask-student.ts')),
    ...(await import('../../src/features/lessons/homework/assignment-store.ts')),
    ...(await import('../../src/features/lessons/homework/student-work.ts')),
    ...(await import('../../src/state/lessons/step-buffer.ts')),
    ...(await import('../../src/state/student.ts')),
  }
}

class Walk {
  readonly log: string[] = []
  /** The markers that were typed and applied, by student and step of the course. */
  readonly #work = new Map<string, { typed: string[]; applied: string[] }>()
  readonly #hasHomework = new Set<string>()
  readonly #rng: Random
  #tab: { page: Page; student: string }
  #otherTab: { page: Page; student: string }

  constructor(seed: number, first: Page, second: Page) {
    this.#rng = new Random(seed)
    this.#otherTab = { page: first, student: 'student-a' }
    this.#tab = { page: second, student: 'student-b' }
  }

  /** Each round has every kind of move, in a random order, with the student's work between them. */
  async round(): Promise<void> {
    const moves = ['step', 'step', 'lookUp', 'restart', 'reload', 'switchTab', 'changeStudent', 'handIn'] as const
    const order = moves.map((move) => ({ move, at: this.#rng.unit() })).sort((a, b) => a.at - b.at)
    for (const { move } of order) {
      await this.#enterCourse()
      if (this.#rng.chance(0.8)) await this.#write()
      this.log.push(`${this.#tab.student}: ${move}`)
      await this[move]()
    }
    await this.#enterCourse()
  }

  async step(): Promise<void> {
    const { player } = await modules()
    const page = this.#otherPage(player.state().attempt?.page)
    await player.enterStep(page + 1)
    await player.entered(page)
  }

  async lookUp(): Promise<void> {
    const { player, openRoute } = await modules()
    const from = player.state().attempt?.page
    const page = this.#otherPage(from)
    await openRoute({ lesson: course, step: page + 1 })
    await player.entered(page)
    await this.#enterCourse()
    if (this.#rng.chance(0.5)) await this.#write()
    history.back()
    await player.entered(from)
  }

  /** Restarting the homework is part of `handIn`. */
  async restart(): Promise<void> {
    const { player } = await modules()
    await player.startLesson(course, { isFresh: true })
    await player.entered(0)
    for (const key of this.#work.keys()) if (key.startsWith(this.#tab.student)) this.#work.delete(key)
  }

  async reload(): Promise<void> {
    this.#tab.page = await this.#tab.page.reload()
  }

  /** The other tab may have restarted or left what this one showed, so its student opens the lesson again. */
  async switchTab(): Promise<void> {
    ;[this.#tab, this.#otherTab] = [this.#otherTab, this.#tab]
    this.#tab.page = await this.#tab.page.goTo('?lessons')
  }

  async changeStudent(): Promise<void> {
    const student = students.find((one) => one !== this.#tab.student) ?? ''
    this.#tab = { student, page: await becomeStudent(this.#tab.page, student) }
  }

  async handIn(): Promise<void> {
    const { player, continueAsStudent, collectWork, useAssignments, ownStudent } = await modules()
    const { page, student } = this.#tab
    await continueAsStudent()
    if (this.#rng.chance(0.7)) {
      await player.startLesson(homework, { seed: 1, isFresh: this.#rng.chance(0.3) })
      await enterLesson(page)
      await page.exec(`echo ${this.#marker()}`)
      this.#hasHomework.add(student)
    }
    const collected = await collectWork(useAssignments.getState().assignments[0])
    const inputs = collected.flatMap(({ work }) => readableRuns(work.runs)).map(({ recording }) => recording.inputs)
    const authors = new Set(markers(JSON.stringify(inputs)).map((marker) => marker.replace(/-\d+$/, '')))
    expect([ownStudent().name, ...authors]).toEqual(this.#hasHomework.has(student) ? [student, student] : [student])
  }

  /** Opens the course if it is not open, and checks its step. */
  async #enterCourse(): Promise<void> {
    const { player, stepBuffer } = await modules()
    const { page, student } = this.#tab
    if (new URLSearchParams(location.search).get('lesson') !== course) await player.startLesson(course)
    await enterLesson(page)
    const { typed, applied } = await this.#stepWork()
    await eventually(() => expect(stepBuffer()).toBeDefined())
    await eventually(() => expect(markers(stepBuffer()?.text ?? '')).toEqual(typed))
    const { inputs } = page.snapshot()
    expect(markers(JSON.stringify(inputs.filter(({ type }) => type === 'exec')))).toEqual(applied)
    expect(
      markers(JSON.stringify([inputs, page.buffers.store.getState()])).filter((one) => !one.startsWith(student)),
    ).toEqual([])
    expect(player.state().lesson?.id).toBe(course)
  }

  async #write(): Promise<void> {
    const { stepBuffer, fileSync, refreshFiles } = await modules()
    const { page } = this.#tab
    const [work, marker] = [await this.#stepWork(), this.#marker()]
    if (this.#rng.chance(0.4)) {
      work.applied.push(marker)
      expect(await page.exec(`kubectl create configmap ${marker}`)).toBe(0)
    } else {
      if (!fileSync.isCurrent) await refreshFiles()
      work.typed.push(marker)
      page.buffers.edit(stepBuffer()?.id ?? '', `${stepBuffer()?.text}# ${marker}\n`)
    }
  }

  async #stepWork(): Promise<{ typed: string[]; applied: string[] }> {
    const key = `${this.#tab.student} ${(await lessonPlayer()).state().attempt?.page}`
    const work = this.#work.get(key) ?? { typed: [], applied: [] }
    this.#work.set(key, work)
    return work
  }

  #otherPage(from: number | undefined): number {
    const page = this.#rng.pick([0, 1, 2].filter((one) => one !== from))
    this.log.push(`  from page ${from} to ${page}`)
    return page
  }

  #marker(): string {
    const marker = `${this.#tab.student}-${this.log.length}`
    this.log.push(`  writes ${marker}`)
    return marker
  }
}

const seeds = Array.from({ length: caseCount({ normal: 1, soak: 8 }) }, (_, index) => index + 1)

it.for(seeds)('keeps each student’s work over random moves, with seed %i', { timeout: 1_800_000 }, async (seed) => {
  const first = await openPage(link)
  ;(await modules()).nameStudent({ name: 'student-a', studentId: '' })
  const walk = new Walk(seed, first, await becomeStudent(await first.reopen(link), 'student-b'))
  onTestFailed(() => console.log(walk.log.join('\n')))
  for (let round = 0; round < caseCount({ normal: 1, soak: 6 }); round++) await walk.round()
})
