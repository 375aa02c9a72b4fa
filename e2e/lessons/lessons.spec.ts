import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { Locator, Page } from '@playwright/test'
import { strToU8 } from 'fflate'
import { bind } from '../../cli/bind.ts'
import { lessonsIn, readLessonDirectory } from '../../cli/lessons/lesson-directory.ts'
import { zipFiles } from '../../common/lesson/archive.ts'
import { readCard } from '../../common/lesson/catalog.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { violationsOf } from '../axe.ts'
import { diagram, exec, expect, setSpeed, test, visit } from '../visit.ts'

const scenario: Readonly<Record<string, string>> = {
  'index.json': JSON.stringify({
    title: 'Imported scenario',
    details: {
      intro: { text: 'intro.md', background: 'setup.sh', foreground: 'foreground.sh' },
      steps: [{ title: 'Label the node', text: 'step1/text.md', verify: 'step1/verify.sh' }],
      assets: { host01: [{ file: 'note.txt', target: '~/' }] },
    },
    backend: { imageid: 'kubernetes-kubeadm-2nodes' },
  }),
  'intro.md': '`cat note.txt; k get ns prepared`{{exec}}',
  'setup.sh': 'echo hidden-output\nkubectl create namespace prepared',
  'foreground.sh': 'echo "foreground on $(hostname)"',
  'assets/note.txt': 'from an asset\n',
  'step1/text.md':
    '<details><summary>Solution</summary>\n\n```\nk label node node01 disk=ssd\n```{{exec}}\n\n</details>',
  'step1/verify.sh': 'kubectl get nodes -l disk=ssd | grep -q node01 || { echo "node01 has no label"; exit 1; }',
}

const activeContent = `
Welcome <script>document.title = "script"</script><img src="x" onerror="document.title = 'handler'">

![chart](https://images.test/chart.png) [link](javascript:document.title="link")`

const panel = (page: Page): Locator => page.locator('.lesson')
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const terminal = (page: Page): Locator => page.locator('.xterm-rows')

function timeline(page: Page): Locator {
  return page.getByRole('region', { name: 'What happened' })
}

async function isReady(page: Page): Promise<void> {
  await expect(panel(page)).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
}

/** After the first Check, the result follows the cluster. */
async function checkUntilPassed(page: Page): Promise<void> {
  if (await button(page, 'Check').isVisible()) await button(page, 'Check').dispatchEvent('click')
  await expect(panel(page)).toContainText('The check passed.', { timeout: 60_000 })
}

function zipOf(files: Readonly<Record<string, string>>): { name: string; mimeType: string; buffer: Buffer } {
  const bytes = zipFiles(new Map(Object.entries(files).map(([path, text]) => [`scenario/${path}`, strToU8(text)])))
  return { name: 'scenario.zip', mimeType: 'application/zip', buffer: Buffer.from(bytes) }
}

async function importZip(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Import' }).click()
  await page.locator('input[accept=".zip"]').setInputFiles(zipOf(files))
}

test('a lesson opens from the first screen, asks for a prediction and follows the cluster @core', async ({ page }) => {
  await visit(page)
  await button(page, 'Lessons').click()
  await expect(page.getByRole('heading', { name: 'The essentials' })).toBeVisible()
  expect(await violationsOf(page)).toEqual([])
  await button(page, /^Your first pod/).click()
  await isReady(page)
  expect(page.url()).toContain('?lesson=first-pod')
  await setSpeed(page, 10)
  const next = panel(page).getByRole('button', { name: 'Next', exact: true })
  await expect(button(page, /^Run: kubectl run shop/)).toHaveCount(0)
  expect(await violationsOf(page)).toEqual([])
  await button(page, 'Make a prediction first').click()
  await page.keyboard.press('Enter')
  await expect(panel(page).locator('.lesson-predicted')).toBeFocused()
  await expect(panel(page).locator('.is-open').first()).toHaveText('You ask for the shop')
  await expect(next).toHaveAttribute('aria-disabled', 'true')
  expect(await violationsOf(page)).toEqual([])

  await button(page, /^Run: kubectl run shop/).click()
  await expect(panel(page).locator('.lesson-reveal')).toContainText(/On one of the workers.*only sends a request/)
  await expect(terminal(page)).not.toContainText('jsonpath')
  await next.click()
  await expect(page.locator('[data-view="pod:shop"]')).toBeVisible()
  await expect(panel(page).getByRole('heading', { name: 'What is in a container?' })).toBeFocused()
})

test('a finished lesson lists its predictions, offers the next one and is exported as completed', async ({ page }) => {
  const next = panel(page).getByRole('button', { name: 'Next', exact: true })
  await page.goto('?lesson=first-pod&seed=1')
  await panel(page).locator('.lesson-prediction button').first().click({ timeout: 90_000 })
  for (const choice of ['', 'Only the shop', 'The shop is back, without', '']) {
    await isReady(page)
    if (choice) await button(page, new RegExp(`^${choice}`)).click()
    await setSpeed(page, 10)
    await button(page, 'Show me').click()
    await expect(panel(page)).toContainText(choice ? 'As you predicted' : 'The check passed.', { timeout: 60_000 })
    await next.click()
  }
  await expect(panel(page)).toContainText('You have completed this lesson.')
  await expect(panel(page).locator('.lesson-ending li')).toHaveClass(['is-open', 'is-met', 'is-met'])
  await expect(panel(page).locator('.lesson-up-next')).toBeVisible()
  await expect(button(page, 'Hand in')).toHaveClass(/is-quiet/)
  await button(page, 'Lessons').click()
  await expect(button(page, /^Your first pod/)).toContainText('Completed')
  const download = page.waitForEvent('download')
  await button(page, 'Export progress').click()
  expect(JSON.parse(readFileSync(await (await download).path(), 'utf8')).lessons).toMatchObject([
    { lesson: 'first-pod', isDone: true },
  ])
})

test('a task waits while correct work takes effect, and a quiz replies to a wrong answer', async ({ page }) => {
  const quiz = {
    question: 'Who chose the node?',
    answer: 1,
    choices: [{ en: 'kubelet', reply: 'It only runs pods.' }, 'scheduler'],
  }
  await page.goto('?lessons')
  await importZip(page, {
    'index.json': JSON.stringify({
      title: 'Task',
      details: { steps: [{ text: 'a.md', verify: 'a.sh' }] },
      wheelhouse: { domain: 'workloads', workers: 1, steps: [{ quiz, speed: 0.5 }] },
    }),
    'a.md': 'Run web.',
    'a.sh': 'kubectl get pod web | grep -q Running; check "web runs"',
  })
  await isReady(page)
  await expect(panel(page).locator('.lesson-conditions')).toHaveCount(0)
  await button(page, 'Check').click()
  await expect(panel(page).locator('.is-unmet')).toHaveText(
    /^web runs.*Expected: a match for Running.*Found: .*not found$/,
  )
  await exec(page, 'kubectl run web --image=nginx')
  await expect(panel(page).locator('.is-waiting')).toContainText('web runs')
  await expect(panel(page)).not.toContainText('Not yet')
  await expect(panel(page)).toContainText('Answer the question to go on.', { timeout: 60_000 })
  await button(page, 'Go to the question').click()
  await expect(panel(page).getByRole('radio').first()).toBeFocused()
  await page.getByRole('radio', { name: 'kubelet', exact: true }).check()
  await button(page, 'Answer').click()
  await expect(panel(page)).toContainText(/Not quite.*It only runs pods/)
  await page.getByRole('radio', { name: 'scheduler', exact: true }).check()
  await button(page, 'Answer').click()
  await expect(panel(page)).toContainText('You have completed this lesson.')
})

test("a step marks its manifest, applies the learner's edit, and is compared with the step before @soak", async ({
  page,
}) => {
  await page.goto('?lesson=rolling-update&seed=1')
  const solve = async (): Promise<void> => {
    await button(page, 'Apply').click()
    await button(page, 'Skip the wait').click()
    await expect(panel(page)).toContainText('The check passed.', { timeout: 60_000 })
  }
  await button(page, 'Many of them fail').click({ timeout: 90_000 })
  await expect(page.locator('.lesson-mark')).toHaveCount(1)
  await solve()
  await panel(page).getByRole('button', { name: 'Next', exact: true }).click()
  await button(page, /^Over 30 seconds/).click({ timeout: 90_000 })
  await expect(page.locator('.lesson-mark')).toHaveCount(5)
  expect(await violationsOf(page)).toEqual([])
  await page.locator('.lesson-file .view-line').last().click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('# mine')
  await solve()
  const failures = async (name: string): Promise<number> =>
    Number.parseInt(await page.getByRole('region', { name }).locator('.traffic-failed').innerText(), 10)
  await expect.poll(() => failures('Without a probe'), { timeout: 60_000 }).toBeGreaterThan(100)
  expect(await failures('With a readiness probe')).toBeLessThan(30)
  expect(await exec(page, 'tail -n 1 shop.yaml | grep "# mine"')).toBe(0)
  await page.reload()
  await expect(page.getByRole('region', { name: 'Without a probe' })).toBeVisible({ timeout: 90_000 })
})

test('a troubleshooting lesson hides the diagram until it is solved, and then replays the cause', {
  tag: '@always',
}, async ({ page }) => {
  await page.goto('?lesson=service-without-endpoints&seed=1')
  await isReady(page)
  await page.reload()
  await isReady(page)
  await expect(diagram(page)).toHaveCount(0)
  await expect(page.getByRole('tab', { name: 'Objects' })).toHaveCount(0)
  await expect(terminal(page)).toHaveText(/^user@laptop:~\$\s*$/)
  await button(page, /^Hint \(/).click()
  await expect(page.locator('.lesson-hint')).toHaveCount(1)
  await exec(page, builtIn('service-without-endpoints', 1))
  await checkUntilPassed(page)
  await expect(diagram(page)).toBeVisible()
  await button(page, 'Replay the cause').click()
  await expect(page.getByRole('button', { name: 'Now', exact: true })).toBeVisible()
})

test('the review shows the moments of an attempt, which survives the model answer @soak', async ({ page }) => {
  await page.goto('?lesson=service-without-endpoints&seed=1')
  await isReady(page)
  await exec(page, 'echo my-attempt')
  await exec(page, builtIn('service-without-endpoints', 1))
  await checkUntilPassed(page)
  const entries = timeline(page).getByRole('listitem')
  const story = ['The fault is injected', 'is changed', 'my-attempt', 'Met: “client gets', 'All conditions hold']
  await expect(entries).toContainText(story, { timeout: 90_000 })
  await button(page, /is changed$/).click()
  await expect(page.getByRole('button', { name: 'Now', exact: true })).toBeVisible()
  expect(await violationsOf(page)).toEqual([])

  await button(page, 'Play the model answer').click()
  await expect(button(page, 'Back to your attempt')).toBeVisible({ timeout: 90_000 })
  await setSpeed(page, 10)
  await expect(terminal(page)).toContainText('patched')
  await expect(terminal(page)).not.toContainText('my-attempt')
  await page.reload()
  await button(page, 'Back to your attempt').click({ timeout: 90_000 })
  await expect(entries).toContainText(story, { timeout: 90_000 })
})

test('canceling a review ends its worker and keeps the commands, and it can be completed later @soak', {
  tag: '@isolated',
}, async ({ page }) => {
  // Without standby workers, the next worker is the review's.
  await page.addInitScript(() => Object.defineProperty(navigator, 'deviceMemory', { value: 2 }))
  await page.goto('?lesson=service-without-endpoints&seed=1')
  await isReady(page)
  await exec(page, builtIn('service-without-endpoints', 1))
  // The next worker gets no message, so the review cannot finish before the click.
  await page.evaluate(() => {
    const Original = Worker
    window.Worker = class extends Original {
      constructor(...args: ConstructorParameters<typeof Worker>) {
        super(...args)
        window.Worker = Original
      }
      override postMessage(): void {}
    }
  })
  const started = page.waitForEvent('worker', { timeout: 90_000 })
  await checkUntilPassed(page)
  const closed = (await started).waitForEvent('close')
  await expect(timeline(page).getByRole('progressbar')).toBeInViewport()
  await timeline(page).getByRole('button', { name: 'Cancel' }).click()
  await closed
  await expect(timeline(page).getByText('The timeline is incomplete.')).toBeVisible()
  await expect(timeline(page)).toContainText('kubectl')
  await expect(timeline(page)).not.toContainText('All conditions hold')
  await timeline(page).getByRole('button', { name: 'Try again' }).click()
  await expect(timeline(page)).toContainText('All conditions hold', { timeout: 90_000 })
  await expect(timeline(page).getByText('The timeline is incomplete.')).toHaveCount(0)
})

test.describe('without the Content-Security-Policy, so that only the sanitizer protects', () => {
  test.use({ bypassCSP: true })

  test('a Killercoda scenario runs from a zip in a root shell, and its text runs no script', {
    tag: '@isolated',
  }, async ({ page }) => {
    const requests: string[] = []
    await page.route('https://images.test/**', (route) => route.abort())
    page.on('request', (request) => requests.push(new URL(request.url()).hostname))
    await page.goto('?lessons')
    await importZip(page, { ...scenario, 'index.json': '{"title": }' })
    await expect(page.getByRole('alert')).toContainText('index.json: not valid JSON')
    await importZip(page, {
      ...scenario,
      'intro.md': scenario['intro.md'] + activeContent,
      'setup.sh': `${scenario['setup.sh']}\nfrobnicate --all`,
    })
    await expect(panel(page).getByRole('alert')).toContainText(/setup\.sh.*frobnicate: command not found/, {
      timeout: 90_000,
    })
    await button(page, 'Start anyway').click()
    await expect(terminal(page)).toContainText('foreground on controlplane')
    await page.reload()
    await isReady(page)
    await button(page, /^Run: cat note/).click()
    await expect(terminal(page)).toContainText(/from an asset.*prepared +Active/)
    await expect(terminal(page)).not.toContainText('hidden-output')
    await expect(panel(page).getByRole('link')).toHaveText(['Open the image: chart'])
    await panel(page).getByRole('button', { name: 'Next', exact: true }).click()
    await button(page, 'Check').click()
    await expect(panel(page)).toContainText('node01 has no label')
    await button(page, 'Show me').click()
    await expect(terminal(page)).toContainText('node/node01 labeled')
    await checkUntilPassed(page)
    await expect(page).toHaveTitle('Label the node · Imported scenario · Wheelhouse')
    expect(requests).not.toContain('images.test')
  })
})

test('nothing is requested from another site or from GitHub until the user confirms', { tag: '@always' }, async ({
  page,
}) => {
  const requests: string[] = []
  const server = createServer((request, response) => {
    requests.push(request.url ?? '')
    const text = scenario[request.url?.replace('/scenario/', '') ?? '']
    response.writeHead(text === undefined ? 404 : 200, { 'access-control-allow-origin': '*' }).end(text ?? '')
  })
  const { url } = await bind(server, 0, '127.0.0.1')
  const tree = ['one', 'two'].flatMap((name) =>
    Object.keys(scenario).map((path) => ({ type: 'blob', path: `${name}/${path}` })),
  )
  const commit = 'c0ffee00'.repeat(5)
  const api: Record<string, string> = {
    'https://api.github.com/repos/teacher/course/commits/HEAD': commit,
    [`https://api.github.com/repos/teacher/course/git/trees/${commit}?recursive=1`]: JSON.stringify({ tree }),
  }
  await page.route(/^https:/, (route) => {
    const address = route.request().url()
    requests.push(address)
    const body = api[address] ?? scenario[address.replace(new RegExp(`^.*/${commit}/\\w+/`), '')]
    return route.fulfill({ body: body ?? '', headers: { 'access-control-allow-origin': '*' } })
  })
  try {
    await page.goto(`?lesson=${url}/scenario/`)
    await expect(page.getByRole('alert')).toContainText('Download lessons from 127.0.0.1')
    expect(requests).toEqual([])
    await button(page, 'Download').click()
    await expect(terminal(page)).toContainText('foreground on controlplane', { timeout: 90_000 })

    requests.length = 0
    await button(page, 'Lessons').click()
    await page.getByLabel('URL or GitHub repository').fill('teacher/course')
    await button(page, 'Open').click()
    await expect(page.getByRole('alert')).toContainText('Download lessons from GitHub?')
    expect(requests).toEqual([])
    await button(page, 'Download').click()
    const cards = page.locator('.catalog-import', { hasText: 'teacher/course' }).locator('.catalog-card')
    await expect(cards).toHaveCount(2)
    await cards.last().click()
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await isReady(page)
    expect(requests).toContain(`https://raw.githubusercontent.com/teacher/course/${commit}/two/setup.sh`)
    expect(requests).not.toContain(`https://raw.githubusercontent.com/teacher/course/${commit}/one/setup.sh`)
  } finally {
    await page.close()
    server.close().closeAllConnections()
  }
})

test('an exam keeps its tasks over a reload, gives partial credit when time is up, and replays an attempt', {
  tag: '@isolated',
}, async ({ page }) => {
  const task = (domain: string): Map<string, Uint8Array> => {
    const index = {
      title: `About ${domain}`,
      details: { steps: [{ text: 'a.md', verify: 'a.sh' }] },
      wheelhouse: { domain, workers: 1 },
    }
    const verify = 'kubectl get ns a; check "a exists" "" 3\nkubectl get ns b; check "b exists"'
    return new Map(
      Object.entries({ 'index.json': JSON.stringify(index), 'a.md': `Task on ${domain}`, 'a.sh': verify }).map(
        ([path, text]) => [path, strToU8(text)],
      ),
    )
  }
  const lessons = ['troubleshooting', 'storage'].map((domain) =>
    readCard(domain, domain, task(domain).get('index.json') ?? new Uint8Array()),
  )
  await page.route('**/lessons/catalog.json', (route) =>
    route.fulfill({ json: [{ title: { en: 'Tasks' }, description: { en: '' }, lessons }] }),
  )
  await page.route('**/lessons/*.zip', (route) =>
    route.fulfill({ body: Buffer.from(zipFiles(task(/(\w+)\.zip/.exec(route.request().url())?.[1] ?? ''))) }),
  )
  const solve = async (): Promise<void> => {
    await isReady(page)
    const isStorage = (await panel(page).innerText()).includes('Task on storage')
    await exec(page, isStorage ? 'kubectl create ns a' : 'kubectl create ns a; kubectl create ns b')
  }
  await page.goto('?exam=7')
  await expect(page.getByRole('dialog')).toContainText('This exam is unofficial')
  await button(page, 'Start the exam').click()
  await solve()
  await expect(diagram(page)).toHaveCount(0)
  await expect(page.getByRole('tab')).toHaveText(['Terminal', 'Exam'])
  await expect(page.getByRole('timer')).toHaveText(/^1:5\d:\d\d$/)
  expect(await violationsOf(page)).toEqual([])
  await button(page, 'Task 2').click()
  await expect(panel(page).getByRole('heading', { name: /^Task 2/ })).toBeVisible()
  await solve()
  await page.reload()
  await isReady(page)
  await expect(terminal(page)).toContainText('namespace/a created')

  await page.clock.setFixedTime(Date.now() + 2 * 3_600_000)
  const report = page.getByRole('region', { name: 'Exam report' })
  // (30 × 100% + 10 × 75%) / 40
  await expect(report.locator('> header > strong')).toHaveText('94%', { timeout: 90_000 })
  await expect(report.locator('.is-unmet')).toHaveText([/^b exists.*Expected: success.*Found: .*"b" not found$/])
  await expect(report.locator('.exam-result').first()).toContainText(/Time spent \d+:\d\d/)
  await expect(page.getByRole('region', { name: 'Score history' })).toContainText('CKA · Full exam94%')
  await expect(report.getByRole('button', { name: /^Retry/ })).toHaveAccessibleName('Retry: About storage')
  await button(page, 'Review: About storage').click()
  await expect(panel(page).getByRole('heading', { name: 'About storage' })).toBeVisible()
  await expect(button(page, 'Replay your attempt')).toBeVisible({ timeout: 90_000 })
  await expect(diagram(page)).toBeVisible()
  await expect(timeline(page).getByRole('listitem')).toContainText(['create ns a', 'Met: “a exists”'], {
    timeout: 90_000,
  })
})

test('the review of an exam task plays a model answer that changes hosts @soak', async ({ page }) => {
  test.setTimeout(300_000)
  await page.addInitScript(() => {
    const tasks = [{ key: 'cka-upgrade-worker', title: { en: 'Upgrade' }, domain: 'troubleshooting' }]
    const exam = { seed: 1, endsAt: Date.now() + 3_600_000, phase: 'running', current: 0, tasks }
    localStorage.setItem('wheelhouse.exam', JSON.stringify(exam))
  })
  await page.goto('?exam')
  await button(page, 'Return to the exam').click()
  await isReady(page)
  await button(page, 'Finish').click()
  await button(page, 'Finish and grade').click()
  await button(page, 'Review: Upgrade').click({ timeout: 90_000 })
  await button(page, 'Play the model answer').click({ timeout: 90_000 })
  await expect(terminal(page)).toContainText('kubectl get nodes', { timeout: 90_000 })
  await setSpeed(page, 10)
  await expect(terminal(page)).toContainText('node/worker-1 uncordoned', { timeout: 120_000 })
  expect(await page.getByRole('tab', { name: /^\d: / }).allInnerTexts()).toEqual([
    expect.stringContaining('control-plane'),
  ])
})

test('an exam shows a task at once, opens the last one selected, and stops its clock meanwhile @soak', async ({
  page,
}) => {
  test.setTimeout(300_000)
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('?exam=3&format=ckad-full')
  await button(page, 'Start the exam').click()
  await isReady(page)
  const stored = () => page.evaluate(() => JSON.parse(localStorage.getItem('wheelhouse.exam') ?? '{}'))
  const before = await stored()
  await page.evaluate(() =>
    new MutationObserver(() => {
      if (document.querySelector('.lesson [role="alert"]')) document.body.dataset['hadAlert'] = 'true'
    }).observe(document.body, { childList: true, subtree: true }),
  )
  await button(page, 'Task 10').click()
  await button(page, 'Task 12').click()
  const constraints = page.locator('.lesson[data-ready="false"]').getByRole('note', { name: 'Constraints' })
  await expect(constraints).toBeInViewport({ ratio: 0.95 })
  const preview = await panel(page).locator('.lesson-body').textContent()
  await page.screenshot({ path: test.info().outputPath('set-up.png') })
  await isReady(page)
  await expect(panel(page).getByRole('heading', { name: /^Task 12/ })).toBeVisible()
  expect(await panel(page).locator('.lesson-body').textContent()).toBe(preview)
  await expect(
    panel(page)
      .locator('.lesson-body > .markdown')
      .getByRole('button', { name: /^Copy: / }),
  ).not.toHaveCount(0)
  await expect(page.locator('body')).not.toHaveAttribute('data-had-alert')
  const after = await stored()
  expect(after.endsAt).toBeGreaterThan(before.endsAt)
  expect(after.endsAt - after.setUpMs).toBe(before.endsAt - before.setUpMs)
  expect(await violationsOf(page)).toEqual([])
})

test('a half-typed line stays out of the next task, and an exam can be finished during a set-up @soak', async ({
  page,
}) => {
  test.setTimeout(300_000)
  await page.addInitScript(() => {
    const keys = ['cka-node-reader', 'cka-upgrade-worker', 'cka-helm-template']
    const tasks = keys.map((key) => ({ key, title: { en: key }, domain: 'troubleshooting' }))
    const exam = { seed: 1, endsAt: Date.now() + 3_600_000, phase: 'running', current: 0, tasks }
    localStorage.setItem('wheelhouse.exam', JSON.stringify(exam))
  })
  await page.goto('?exam')
  await button(page, 'Return to the exam').click()
  await isReady(page)
  await page.getByRole('textbox', { name: /^Terminal/ }).pressSequentially('half')
  await expect(terminal(page)).toContainText('half')
  await button(page, 'Task 2').click()
  await page.keyboard.type('echo $((6 * 7))th\n', { delay: 20 })
  await expect(terminal(page)).toContainText(/\$ echo \$\(\(6 \* 7\)\)th\s*42th/, { timeout: 90_000 })
  await button(page, 'Task 3').click()
  await button(page, 'Finish').click()
  await expect(button(page, 'Finish and grade')).toBeEnabled({ timeout: 1000 })
  await button(page, 'Finish and grade').click()
  await expect(button(page, 'Review: cka-helm-template')).toBeVisible({ timeout: 200_000 })
  await expect(terminal(page)).not.toContainText('half')
})

/** The solution of a built-in lesson. */
function builtIn(id: string, seed: number): string {
  const { directory = '' } = lessonsIn('public/lessons').find((lesson) => lesson.id === id) ?? {}
  return readLesson(id, readLessonDirectory(directory), seed)
    .pages.map(({ solution = '' }) => solution)
    .join('\n')
}
