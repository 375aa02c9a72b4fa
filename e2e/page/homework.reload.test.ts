import { expect, it, vi } from 'vitest'
import { becomeStudent } from './become-student.ts'
import { enterLesson, lessonPlayer } from './open-lesson.ts'
import { eventually, openPage, type Page } from './open-page.ts'

async function homework() {
  const player = await lessonPlayer()
  const { loadSiteCatalog, useLibrary } = await import('../../src/features/lessons/sources/library.ts')
  const { useAssignments } = await import('../../src/features/lessons/homework/assignment-store.ts')
  const { collectWork } = await import('../../src/features/lessons/homework/student-work.ts')
  await loadSiteCatalog()
  return {
    player,
    cards: useLibrary.getState().siteCards,
    /** The recorded lessons and tasks in a hand-in of the newest assignment. */
    handedIn: async (): Promise<string[]> =>
      (await collectWork(useAssignments.getState().assignments[0])).flatMap(({ work }) =>
        work.runs ? work.source : [],
      ),
    ...(await import('../../src/features/lessons/homework/ask-student.ts')),
    ...(await import('../../src/state/student.ts')),
    ...(await import('../../src/features/lessons/exam/exam.ts')),
    ...(await import('../../src/features/lessons/exam/stored-exams.ts')),
  }
}

it("keeps an assignment's exam through practice, and replaces only the practice exam", async () => {
  const page = await openPage('?assignment=Final&seed=5&item=exam:ckad-short:2')
  const first = await homework()
  const format = { name: 'ckad', scope: 'short' } as const
  await first.startExam(first.cards, format, { seed: 5, draw: 2 })
  await first.player.entered()
  await first.finishExam()
  const graded = await first.handedIn()
  expect(graded).toHaveLength(1)

  expect(first.examsReplacedBy(undefined)).toEqual([])
  await first.startExam(first.cards, format, { seed: 5, draw: 1 })
  const practice = first.currentExam()
  expect([first.examsReplacedBy(undefined), first.examsReplacedBy({ ...format, seed: 5, draw: 2 })]).toEqual([
    [practice],
    [],
  ])
  await first.startExam(first.cards, format, { seed: 6, draw: 2 })
  const { loadAttempt } = await import('../../src/features/lessons/player/stored-attempt.ts')
  expect(loadAttempt(practice?.tasks[0]?.sessionId ?? '')).toBeUndefined()

  const reopened = await page.reopen('?lessons')
  const later = await homework()
  expect([await later.handedIn(), later.ownExams().map(({ seed }) => seed)]).toEqual([graded, [6, 5]])
  expect(await later.mustAskStudent()).toBe(true)
  const other = await becomeStudent(reopened, 'Student 2')
  const second = await homework()
  expect([await second.handedIn(), second.ownExams()]).toEqual([[], []])
  await becomeStudent(other, '')
  expect(await (await homework()).handedIn()).toEqual(graded)
})

const link = '?assignment=Week+3&seed=1&item=first-pod'

/** Runs a command in the homework's lesson, and returns its session. */
async function work(page: Page, line: string): Promise<string> {
  const own = await homework()
  await own.continueAsStudent()
  await own.player.startLesson('first-pod')
  const { sessionId } = (await enterLesson(page)).state()
  await page.exec(line)
  return sessionId
}

it('asks who is working in a new tab and for a pasted link, but not after a reload', async () => {
  const page = await openPage(link)
  expect(await (await homework()).mustAskStudent()).toBe(false)
  const own = await work(page, 'echo first student')
  const reloaded = await page.reload()
  expect(await (await homework()).mustAskStudent()).toBe(false)
  await reloaded.goTo(link)
  expect(await (await homework()).mustAskStudent()).toBe(true)

  await page.reopen('?lesson=first-pod')
  const next = await homework()
  expect(next.player.state().attempt).toBeUndefined()
  await next.continueAsStudent()
  await eventually(() => expect(next.player.state().sessionId).toBe(own))
})

it('keeps a tab with its student, whoever starts in another', async () => {
  const first = await openPage(link)
  const own = await work(first, 'echo first student')
  ;(await homework()).nameStudent({ name: 'Student 1', studentId: 'A1' })
  const second = await becomeStudent(await first.reopen(link), 'Student 2')
  expect(await (await homework()).mustAskStudent()).toBe(false)
  expect(await work(second, 'echo second student')).not.toBe(own)

  await first.reload()
  const back = await homework()
  await back.player.entered()
  expect([back.player.state().sessionId, back.ownStudent().name]).toEqual([own, 'Student 1'])
  expect(back.otherStudents().map(({ name }) => name)).toEqual(['Student 2'])
})

it('opens nobody’s cluster for the next person at a computer that several students use, and erases only one’s work', async () => {
  const first = await openPage()
  await first.exec('kubectl create configmap first')
  const second = await becomeStudent(first, 'Student 2')
  expect(await second.exec('kubectl get configmap first')).toBe(1)
  await second.exec('kubectl create configmap second')

  const next = await second.reopen()
  expect((await import('../../src/state/workspace.ts')).useWorkspace.getState().overlay).toBe('student')
  expect(await next.exec('kubectl get configmap second')).toBe(1)
  await (await import('../../src/features/sessions/erase-work.ts')).eraseWork()
  const erased = await next.goTo('')
  expect(JSON.stringify(localStorage)).not.toMatch(/Student 2|configmap second/)
  expect(await (await import('../../src/features/sessions/storage/load-session.ts')).listSessions()).toEqual([])
  expect(await (await becomeStudent(erased, '')).exec('kubectl get configmap first')).toBe(0)
})

it.for(['Student 1', ''])('moves the work that release 1.3.0 set aside for “%s” to that student', async (name) => {
  const page = await openPage(link)
  const own = await work(page, 'echo set aside > mine')
  const first = await homework()
  const format = { name: 'ckad', scope: 'short' } as const
  await first.startExam(first.cards, format, { seed: 5, draw: 2 })
  await first.player.entered()
  await first.player.leaveLesson()
  const exam = first.currentExam()
  await page.kill()
  // What `exchangeWork` of that release stored.
  const attempt = JSON.parse(localStorage.getItem(`wheelhouse.attempt.${own}`) ?? '')
  localStorage.setItem(`wheelhouse.attempt.${own}`, JSON.stringify({ ...attempt, setAside: 'm1-a' }))
  localStorage.setItem('wheelhouse.kept-exams', JSON.stringify([{ ...exam, setAside: 'm1-a' }]))
  localStorage.removeItem('wheelhouse.exam')
  const entry = { id: 'm1-a', name, studentId: 'A1', changedAtMs: 5 }
  localStorage.setItem('wheelhouse.set-aside-work', JSON.stringify([entry]))

  const later = await page.reopen(link)
  const next = await homework()
  const { listSessions } = await import('../../src/features/sessions/storage/load-session.ts')
  expect([await next.handedIn(), next.ownExams(), await listSessions()]).toEqual([[], [], []])
  expect(next.otherStudents()).toEqual([{ scope: 'm1-a', name, studentId: 'A1', savedAtMs: 5 }])
  const moved = await becomeStudent(later, name)
  expect(await work(moved, 'true')).toBe(own)
  expect(await moved.exec('grep -q aside mine')).toBe(0)
  expect((await homework()).ownExams()).toEqual([exam])
  const { loadSession } = await import('../../src/features/sessions/storage/load-session.ts')
  expect(await loadSession(exam?.tasks[0]?.sessionId ?? '')).toBeDefined()
})

it.for([
  { userAgent: 'Version/18.0 Safari/605.1.15', isGranted: false, requests: 1, isRefused: true },
  { userAgent: 'Chrome/140.0.0.0 Safari/537.36', isGranted: true, requests: 1, isRefused: false },
  { userAgent: 'Gecko/20100101 Firefox/140.0', isGranted: false, requests: 0, isRefused: false },
])('makes $requests requests for persistent storage at the first change in $userAgent', async (browser) => {
  const page = await openPage()
  const persist = vi.fn(async () => browser.isGranted)
  Object.assign(navigator, { userAgent: browser.userAgent, storage: { persist } })
  const { usePersistence } = await import('../../src/state/storage/persistent-storage.ts')
  await page.keepRun()
  expect(persist).not.toHaveBeenCalled()
  await page.exec('kubectl create configmap mine')
  await page.exec('kubectl create configmap more')
  expect([persist.mock.calls.length, usePersistence.getState().isRefused]).toEqual([
    browser.requests,
    browser.isRefused,
  ])
})

it('keeps an unfinished attempt when a link asks for another seed', async () => {
  const player = await enterLesson(await openPage('?lesson=first-pod&seed=1'))
  await player.startLesson('first-pod', { seed: 2 })
  await player.entered()
  const { storedAttempts } = await import('../../src/features/lessons/player/stored-attempt.ts')
  expect(storedAttempts().map(({ attempt }) => attempt.seed)).toEqual([1, 2])
})

it('erases what learning platforms have stored, and leaves other sites alone', async () => {
  await openPage()
  const prefix = JSON.stringify(['scorm', 'attempt_1', 'a"]b', 'Student 1'])
  localStorage.setItem(`${prefix}wheelhouse.assignments`, '[]')
  localStorage.setItem('["scorm","other"]platform', 'kept')
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((done) => (request.onsuccess = () => done(request.result)))
  const opening = indexedDB.open(`${prefix}wheelhouse`)
  opening.onupgradeneeded = () => opening.result.createObjectStore('runs').put('work', 'id')
  const database = await result(opening)
  await (await import('../../src/features/sessions/erase-work.ts')).eraseWork()
  expect(Object.keys(localStorage).filter((key) => key.includes('scorm'))).toEqual(['["scorm","other"]platform'])
  expect(await result(database.transaction('runs').objectStore('runs').count())).toBe(0)
})
