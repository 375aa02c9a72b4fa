import { readFileSync } from 'node:fs'
import type { BrowserContext, FrameLocator, Locator, Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { withEditedScore } from '../../cli/lessons/simulated-class.ts'
import { homeworkFiles } from '../../cli/lessons/testing/homework-lesson.ts'
import { zipFiles } from '../../common/lesson/archive.ts'
import { readCard } from '../../common/lesson/catalog.ts'
import { currentDraw } from '../../common/lesson/exam-draws/exam-link.ts'
import { type HandIn, handInText } from '../../common/lesson/homework/hand-in.ts'
import { readableRuns } from '../../common/lesson/homework/packed-runs.ts'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { violationsOf } from '../axe.ts'
import { exec, expect, test, visit } from '../visit.ts'

type Upload = { name: string; mimeType: string; buffer: Buffer }

const slow = { timeout: 90_000 }
const button = (page: Page | FrameLocator, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true })
const upload = (name: string, content: string | Uint8Array): Upload => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(content),
})

/** The lesson is in a directory of a zip, so that its address has both. */
async function publishLesson(context: BrowserContext): Promise<void> {
  const files = [...homeworkFiles].flatMap(([path, bytes]) =>
    ['other', 'settings'].map((name) => [`${name}/${path}`, bytes] as const),
  )
  await context.route('**/course.zip', (route) => route.fulfill({ body: Buffer.from(zipFiles(new Map(files))) }))
}

async function download(page: Page, trigger: string | Locator): Promise<Upload> {
  const started = page.waitForEvent('download')
  await (typeof trigger === 'string' ? button(page, trigger) : trigger).click()
  const file = await started
  return upload(file.suggestedFilename(), readFileSync(await file.path()))
}

async function passAndGoOn(page: Page | FrameLocator): Promise<void> {
  await expect(page.locator('.lesson-reveal')).toBeVisible(slow)
  await page.locator('.lesson').getByRole('button', { name: 'Next', exact: true }).click()
}

test('an assignment goes out as a link, comes back as files, and is verified by replay', { tag: '@isolated' }, async ({
  page,
  browser,
}) => {
  test.setTimeout(480_000)
  await publishLesson(page.context())
  await visit(page, { query: '&lesson=course.zip', speed: 1 })
  await page.evaluate(() => window.wheelhouse.pause())
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Assign homework' }).click()
  await page.getByLabel('Title').fill('Week 3')
  await page.getByRole('checkbox', { name: 'Your first pod' }).check()
  await page.locator('summary', { hasText: 'course.zip' }).click()
  await page.getByRole('checkbox', { name: 'Settings', exact: true }).last().check()
  expect(await violationsOf(page)).toEqual([])
  const link = await page.getByLabel('Link for your students').inputValue()
  expect(new URL(link).searchParams.getAll('item')).toEqual(['first-pod', `${new URL('course.zip', link)}#settings`])
  await page.keyboard.press('Escape')
  await button(page, 'Lessons').click()
  for (const name of ['For teachers', 'Assign homework']) await page.getByRole('tab', { name }).click()
  await expect(page.getByLabel('Link for your students')).toHaveValue(link)

  const home = await browser.newContext({ serviceWorkers: 'block' })
  await publishLesson(home)
  const student = await home.newPage()
  await student.goto(link)
  await button(student, /^Start: http/).click(slow)
  await button(student, 'Nothing').click(slow)
  await student.evaluate(() => window.wheelhouse.setSpeed(5))
  await exec(student, 'kubectl delete configmap stale')
  await passAndGoOn(student)
  await button(student, 'It is stored').click(slow)
  await button(student, 'Show me').click()
  await passAndGoOn(student)
  await button(student, /^Hint/).click(slow)
  await exec(student, 'kubectl label configmap menu tier=db')
  await student.locator('.lesson-obstacle').getByRole('button', { name: 'Try this step again' }).click(slow)
  await expect(student.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await button(student, 'Lesson options').click()
  await student.getByRole('menuitem', { name: 'Hand in' }).click()
  await expect(student.locator('.homework-item')).toHaveText([/Your first pod.*Not started/, /Settings.*2.*3/])
  await button(student, 'Hand in').click()
  await student.getByLabel('Your name').fill('=학생 <b>1</b>')
  await student.getByLabel('Student ID').fill('A07')
  await expect(student.locator('.homework-hand-in')).toContainText(/1 of 3 points.*verified it1\/7/)
  await expect(student.locator('.homework-hand-in')).toContainText('The file lacks “Your first pod”.')
  expect(await violationsOf(student)).toEqual([])
  const honest = await download(student, 'Save the file')
  expect(honest.name).toBe('Week-3-학생-b-1-b.hand-in.json')
  // A teacher who tries the link finds the form in the same place.
  await student.keyboard.press('Escape')
  for (const name of ['For teachers', 'Assign homework']) await student.getByRole('tab', { name }).click()
  await expect(student.getByLabel('Title')).toBeVisible()
  await home.close()

  const handIn = readHandIn(honest.name, honest.buffer)
  const changed = (name: string, change: Partial<HandIn>) =>
    upload(`${name}.json`, handInText({ ...handIn, student: name, studentId: undefined, ...change }))
  const lessons = handIn.lessons.map(withEditedScore)
  const elsewhere = { ...handIn.lessons[0], source: 'https://student.test/lesson.zip' } as HandIn['lessons'][0]
  const files = [
    upload('cut.json', honest.buffer.subarray(0, 300)),
    honest,
    upload('again.json', honest.buffer),
    changed('Edited', { lessons }),
    changed('Old', { lessons, release: '0.1.0' }),
    changed('Elsewhere', { assignment: undefined, lessons: [elsewhere] }),
  ]
  const foreign: string[] = []
  page.on('request', (request) => /^https?:\/\/(?!127\.0\.0\.1)/.test(request.url()) && foreign.push(request.url()))
  // The second worker cannot verify until its code has arrived.
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.context().route('**/*.worker.js', (route) => released.then(() => route.continue()).catch(() => undefined))
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(files)
  const rows = page.locator('.homework-table tbody tr')
  await expect(rows.locator('th')).toHaveText(['=학생 <b>1</b>A07', 'Edited', 'Old'])
  await expect(page.getByRole('progressbar', { name: /^Verifying by replay: 0 of 4/ })).toBeVisible()
  await expect(page.locator('.homework-messages li')).toHaveText([
    /^cut\.json: not valid JSON/,
    /^again\.json: the same work as Week-3/,
    ...Array(3).fill(/the same recording as Week-3/),
  ])
  await button(page, 'Cancel').click()
  await expect(page.locator('.homework-progress')).toContainText('Verification stopped at 0 of 4.')
  release()
  await button(page, 'Continue verifying').click()
  await expect(page.locator('.homework-progress')).toContainText('Verification finished', { timeout: 180_000 })
  await expect(rows.locator('.homework-verdict')).toHaveText(['Verified', 'Edited score', /^Earlier release/])
  await expect(rows.locator('.homework-score')).toHaveText(['1/7', '1/7', '–at least 1'])
  await expect(page.getByRole('region', { name: 'Most common mistakes' })).toContainText(/That is another tier.*3 of 3/)
  await button(page, 'CSV for upload').click()
  expect((await download(page, page.getByRole('menuitem', { name: 'Scores' }))).buffer.toString()).toContain(
    ',A07,1,2,7,verified\r\nEdited,,1,3,7,edited\r\nOld,,,3,7,earlier release\r\n',
  )
  await button(page, /^=학생.*3\. Label/).click()
  await expect(page.locator('.homework-step')).toContainText(/Abandoned attempt 1.*tier=db.*That is another tier/)
  expect(await violationsOf(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(button(page, /^=학생.*3\. Label/)).toBeFocused()
  await expect(page.locator('.homework-tallies article')).toHaveText([/0 of 3 right/, /3 of 3 right/])
  await expect(page.getByRole('region', { name: 'Where most got stuck' })).toContainText('3 used Show me')
  expect(await violationsOf(page)).toEqual([])
  const workbook = unzipSync((await download(page, 'Save as XLSX')).buffer)
  expect(strFromU8(workbook['xl/sharedStrings.xml'] ?? new Uint8Array())).toContain('>=학생 &lt;b&gt;1&lt;/b&gt;<')

  // This step's run is in the branch that the comparison kept.
  await button(page, /^=학생.*1\. Remove: Solved · Verified · Wrong prediction$/).click()
  await button(page, 'Replay this step').click()
  await expect(page.locator('.xterm-rows')).toContainText('configmap "stale" deleted', slow)
  await expect(page.locator('.homework-replay')).toContainText('Replay of =학생 <b>1</b>')
  await button(page, 'Back to class results').click()
  await expect(rows).toHaveCount(3)

  const unsolved = handIn.lessons.map((work) => ({ ...work, steps: [] }))
  const later = changed('later', { ...handIn, lessons: unsolved, savedAt: '2099-01-01T00:00:00.000Z' })
  await page.locator('.homework-results input[type=file]').setInputFiles(later)
  await expect(rows).toHaveCount(4)
  const warning = page.getByText('the same name or ID: =학생 <b>1</b> (A07).')
  await expect(warning).toBeVisible()
  await button(page, 'Combine 2 files').last().click(slow)
  await expect(warning).toBeHidden()
  await expect(rows.locator('.homework-score')).toHaveText(['1/7', '1/7', '–at least 1'])
  await expect(page.locator('.homework-table')).toBeFocused()

  await page.getByLabel('Assignment', { exact: true }).selectOption({ index: 1 })
  await expect(rows.locator('.homework-verdict')).toHaveText([/^Unverified.*you have no copy/])
  expect(foreign).toEqual([])
  expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => /attempt|progress/.test(key)))).toEqual([])
})

test('neither a second tab nor a restart lowers what is handed in', { tag: '@always' }, async ({
  page,
  context,
  baseURL,
}) => {
  test.slow()
  await publishLesson(context)
  const link = `?assignment=A&seed=7&item=${encodeURIComponent(`${baseURL}course.zip#settings`)}`
  const choose = async (tab: Page, name: string): Promise<void> => {
    await button(tab, 'Lesson options').click()
    await tab.getByRole('menuitem', { name }).click()
  }
  const expectHandIn = async (tab: Page, progress: string): Promise<void> => {
    await choose(tab, 'Hand in')
    await expect(tab.locator('.homework-item')).toContainText(progress)
    await button(tab, 'Hand in').click()
    await expect(tab.locator('.homework-hand-in')).toContainText('1 of 3 points')
  }
  await page.goto(link)
  await button(page, /^Start: /).click(slow)
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  // An idle tab writes nothing, although its check runs about every two seconds.
  const storedProgress = () => page.evaluate(() => localStorage.getItem('wheelhouse.lesson-progress'))
  await expect(async () => {
    const before = await storedProgress()
    await page.waitForTimeout(4000)
    expect(await storedProgress()).toBe(before)
  }).toPass({ timeout: 20_000 })
  const second = await context.newPage()
  await second.goto(link)
  await button(second, 'Continue the earlier work').click(slow)
  await button(second, /^Continue: /).click(slow)
  await expect(second.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)

  await button(page, 'Open a copy').click()
  await button(page, 'Nothing').click()
  await page.evaluate(() => window.wheelhouse.setSpeed(5))
  await exec(page, 'kubectl delete configmap stale')
  await expect(page.locator('.lesson-reveal')).toBeVisible(slow)
  // The tab that is behind writes last.
  await button(second, 'Nothing').click()
  await expectHandIn(second, '1/3')
  await second.close()

  await choose(page, 'Restart the lesson')
  await expect(page.locator('.lesson-reveal')).toBeHidden(slow)
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await expectHandIn(page, '0/3')
})

test('a hand-in has its own student’s work and name, in one tab and in two', { tag: ['@always', '@isolated'] }, async ({
  page,
  context,
  baseURL,
}) => {
  test.slow()
  await publishLesson(context)
  await context.addInitScript(() => Object.assign(navigator.storage ?? {}, { persist: async () => false }))
  const link = `?assignment=A&seed=7&item=${encodeURIComponent(`${baseURL}course.zip#settings`)}`
  const start = async (tab: Page, line: string): Promise<void> => {
    await button(tab, /^Start: /).click(slow)
    await expect(tab.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
    await tab.evaluate(() => window.wheelhouse.setSpeed(5))
    await exec(tab, line)
  }
  const openForm = async (tab: Page): Promise<void> => {
    await button(tab, 'Lesson options').click()
    await tab.getByRole('menuitem', { name: 'Hand in' }).click()
    await button(tab, 'Save the hand-in so far').click()
  }
  const saved = async (tab: Page): Promise<unknown[]> => {
    const file = await download(tab, 'Save the file')
    const { student, lessons } = readHandIn(file.name, file.buffer)
    return [student, ...(JSON.stringify(lessons.map(({ runs }) => readableRuns(runs))).match(/echo by-\w+/g) ?? [])]
  }
  await page.goto(link)
  await start(page, 'echo by-first')

  const second = await context.newPage()
  await second.goto(link)
  await button(second, 'Start as another student').click(slow)
  await second.getByLabel('Your name').fill('Student 2')
  expect(await violationsOf(second)).toEqual([])
  await second.keyboard.press('Enter')
  await start(second, 'echo by-second')
  await expect(second.getByRole('banner').getByRole('button', { name: 'Student 2 Change' })).toBeVisible()
  await openForm(second)
  await expect(second.getByLabel('Your name')).not.toBeEditable()
  expect(await saved(second)).toEqual(['Student 2', 'echo by-second'])
  await second.close()

  await openForm(page)
  await page.getByLabel('Your name').fill('Student 1')
  expect(await saved(page)).toEqual(['Student 1', 'echo by-first'])
  await page.goto(link)
  await button(page, 'Continue as Student 2').click(slow)
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Student 2 Change' })).toBeVisible(slow)
})

test('an embedded lesson sends the hand-in to its host page', { tag: '@always' }, async ({ page, baseURL }) => {
  const index = {
    title: 'Quiz',
    details: { steps: [{ text: 'a.md' }] },
    wheelhouse: { steps: [{ predict: { question: 'Which?', choices: ['One', 'Two'], answer: 1 } }] },
  }
  const zip = zipFiles(
    new Map([
      ['index.json', Buffer.from(JSON.stringify(index))],
      ['a.md', Buffer.from('Choose.')],
    ]),
  )
  const source = `${baseURL}?embed=1#lesson1:${Buffer.from(zip).toString('base64url')}`
  const body = `<output></output><iframe sandbox="allow-scripts allow-forms" src="${source}" width="1300" height="800"></iframe>
    <script>onmessage = ({ data }) => { if (data.type === 'wheelhouse-hand-in') document.querySelector('output').value = JSON.stringify(data.handIn) }</script>`
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  const frame = page.frameLocator('iframe')
  await button(frame, 'One').click(slow)
  await button(frame, 'Hand in').click()
  await frame.getByLabel('Your name').fill('Student 1')
  await button(frame, 'Send').click()
  await expect(page.locator('output')).toContainText('Student 1')
  expect(readHandIn('message', Buffer.from(await page.locator('output').innerText())).lessons).toMatchObject([
    { steps: [{ page: 0, score: 1, prediction: 0 }], runs: expect.any(String) },
  ])
})

test("an assignment's exam is handed in with its partial credit, and verified @soak", async ({ page }) => {
  const index = {
    title: 'Namespaces',
    details: { steps: [{ text: 'a.md', verify: 'a.sh' }] },
    wheelhouse: { domain: 'storage', workers: 1 },
  }
  const texts = {
    'index.json': JSON.stringify(index),
    'a.md': 'Create them.',
    'a.sh': 'kubectl get ns a; check a "" 3\nkubectl get ns b; check b',
  }
  const files = new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]))
  const lessons = ['one', 'two'].map((key) => readCard(key, key, Buffer.from(texts['index.json'])))
  await page.route('**/lessons/catalog.json', (route) =>
    route.fulfill({ json: [{ title: { en: 'Tasks' }, description: { en: '' }, lessons }] }),
  )
  await page.route('**/lessons/*.zip', (route) => route.fulfill({ body: Buffer.from(zipFiles(files)) }))
  await page.goto(`?assignment=Final&seed=7&item=exam:cka-full:${currentDraw}`)
  await button(page, /^Start: /).click(slow)
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await exec(page, 'kubectl create ns a')
  // The first task is then handed in from its stored session.
  await button(page, 'Task 2').click()
  await expect(page.getByRole('heading', { name: /^Task 2/ })).toBeVisible(slow)
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await button(page, 'Finish').click()
  await button(page, 'Finish and grade').click()
  await page.getByRole('tab', { name: 'Homework' }).click(slow)
  await expect(page.locator('.homework-item')).toContainText('38%')
  await button(page, 'Hand in').click()
  await page.getByLabel('Your name').fill('Student 1')
  const file = await download(page, 'Save the file')
  await page.keyboard.press('Escape')

  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await expect(page.locator('.homework-results')).toBeVisible()
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'final.json'))
    return transfer
  }, file.buffer.toString())
  await page.getByRole('dialog').dispatchEvent('drop', { dataTransfer })
  await expect(page.locator('.homework-table td')).toHaveText(['0/2', '0/2', '38%', 'Verified', '75%', ''], slow)
})

test("a teacher's own lesson is included in the assignment, and is verified with the assigned version @always", async ({
  page,
  browser,
}) => {
  test.setTimeout(300_000)
  await visit(page, { query: '&workers=1' })
  await exec(page, 'kubectl create configmap menu')
  await exec(page, 'kubectl delete configmap menu')
  await page.evaluate(() => window.wheelhouse.pause())
  await button(page, 'Lessons').click()
  await button(page, 'Turn this cluster into a lesson').click()
  await page.getByLabel('Title', { exact: true }).fill('Menus')
  await button(page, 'Add a step').click()
  await page.getByLabel('kubectl delete configmap menu', { exact: true }).selectOption('Step 2')
  await page.getByLabel('Add a check…').first().selectOption('ConfigMap menu exists')
  await page.getByLabel('Add a check…').last().selectOption('ConfigMap menu no longer exists')
  await page.getByLabel('Explanation after the step').first().fill('It is in etcd now.')
  await button(page, 'Assign it').click()
  const link = await page.getByLabel('Link for your students').inputValue()
  await button(page, 'Turn this cluster into a lesson').click()
  await button(page, 'Assign it').click()
  await expect(page.getByLabel('Link for your students')).toHaveValue(link, { timeout: 60_000 })
  await expect(page.locator('.homework-options label', { hasText: 'Menus' })).toHaveCount(1)
  await button(page, 'Turn this cluster into a lesson').click()
  await button(page, 'Remove the check: ConfigMap menu exists').click()
  await button(page, 'Assign it').click()
  const edited = new URL(await page.getByLabel('Link for your students').inputValue())
  await expect(page.locator('.homework-options label', { hasText: 'A copy from an earlier link' })).toHaveCount(1)

  const home = await browser.newContext({ serviceWorkers: 'block' })
  const student = await home.newPage()
  await student.goto(link.replace(/#.*/, edited.hash))
  await expect(student.getByRole('dialog')).toContainText('missing or altered', slow)
  await student.goto(link)
  await button(student, 'Start: Menus').click(slow)
  await expect(student.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await student.evaluate(() => window.wheelhouse.setSpeed(5))
  await exec(student, 'kubectl create configmap menu')
  await expect(student.locator('.lesson')).toContainText('It is in etcd now.', slow)
  await button(student, 'Lesson options').click()
  await student.getByRole('menuitem', { name: 'Hand in' }).click()
  await button(student, 'Hand in').click()
  await student.getByLabel('Your name').fill('Student 1')
  const file = await download(student, 'Save the file')
  await student.reload()
  await expect(student.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  const onward = student.locator('.lesson-footer button').last()
  await onward.click(slow)
  await expect(onward).toBeDisabled()
  await expect(student.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await exec(student, 'kubectl delete configmap menu')
  await expect(onward).toHaveText('Homework', slow)
  await onward.click()
  await button(student, 'Continue as Student 1').click()
  await expect(student.locator('.homework-assignment')).toBeVisible()
  await home.close()

  await page.getByRole('tab', { name: 'All lessons' }).click()
  await page.getByRole('dialog').getByRole('searchbox').fill('Menus')
  await expect(page.locator('.catalog-card strong')).toHaveText(['Menus'])
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByLabel('Seed', { exact: true }).fill('42 ')
  await page.getByRole('checkbox', { name: 'Be the scheduler' }).check()
  await expect(page.getByLabel('Link for your students')).toHaveValue(
    /seed=42&release=[^&]+&item=packed[^&]+&item=puzzle-scheduler/,
  )
  await page.getByRole('tab', { name: 'Class results' }).click()
  const results = page.locator('.homework-results')
  await results.locator('input[type=file]').setInputFiles(file)
  const row = results.getByRole('row', { name: /Student 1/ })
  await expect(row).toContainText('Verified', slow)
  await expect(row).toContainText(/1\s*\/\s*2/)
  await results.getByRole('button', { name: /^Clear/ }).click()
  const altered = file.buffer
    .toString()
    .replaceAll(/(packed(?::|%3A))\w{32}/g, (_all, prefix: string) => prefix + 'a'.repeat(32))
  await results.locator('input[type=file]').setInputFiles(upload('altered.json', altered))
  await expect(results).toContainText('You have no copy of this version')
  await expect(row).toContainText('Unverified', slow)
})
