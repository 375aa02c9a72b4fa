// Records the manual's screenshots and the README's animations from the production build. `npm run posters` draws the views.
//   npm run build && node scripts/record-pictures.mjs [problems] [traffic] [page] [editor] [dialogs] [talk] [homework] [exam] [incident] [rollout] [demo] [application]
import { spawn } from 'node:child_process'
import { mkdirSync, readFileSync } from 'node:fs'
import { chromium, expect } from '@playwright/test'
import { zipSync } from 'fflate'
import { tsImport } from 'tsx/esm/api'
import { chromiumArgs, findChromium } from './chromium.mjs'
import { addPointer, recordPageGif } from './record-page-gif.mjs'
import { saveWebp } from './save-webp.mjs'

const { drawn } = await tsImport('../e2e/drawn.ts', import.meta.url)

const address = `http://127.0.0.1:${process.env.E2E_PORT ?? 4189}/`
const directory = 'docs/pictures'
const viewport = { width: 1280, height: 680 }
const shop = readFileSync('public/manifests/small-shop.yaml', 'utf8')
const shopWithoutProbe = shop.replace(/ +# Gets requests.*?periodSeconds: 2\n/s, '')
const traffic = { type: 'traffic', target: 'service/default/shop', perSecond: 10 }

// The commands in this file run in the simulated terminal.
const applying = (manifest) => `kubectl apply -f - <<'END'\n${manifest}END`

const recorders = {
  problems: recordProblems,
  traffic: recordTraffic,
  page: recordPage,
  editor: recordEditor,
  dialogs: recordDialogs,
  exam: recordExam,
  incident: recordIncident,
  talk: recordTalk,
  homework: recordHomework,
  rollout: recordRollout,
  demo: recordDemo,
  application: recordApplication,
}
const requested = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(recorders)
const browser = await chromium.launch({
  executablePath: findChromium(),
  args: [...chromiumArgs, '--disable-lcd-text', '--font-render-hinting=none'],
})
const server = spawn(process.execPath, ['scripts/serve.mjs', 'dist', '/', new URL(address).port], { stdio: 'ignore' })
try {
  mkdirSync(directory, { recursive: true })
  for (const name of requested) {
    await recorders[name]()
    for (const context of browser.contexts()) await context.close()
  }
} finally {
  server.kill()
  await browser.close()
}

async function recordProblems() {
  const { page, run } = await open('?seed=1&view=app')
  await run(`${applying(readFileSync('e2e/fixtures/another-cluster.yaml', 'utf8'))}\nsleep 40`)
  await page.getByRole('button', { name: '4 problems', expanded: false }).click()
  await page.setViewportSize({ width: 1600, height: 680 })
  await page.getByRole('heading', { name: 'Problems (4)' }).waitFor()
  await page.waitForTimeout(1200)
  await save(page.locator('.view-pane'), 'problems')
}

/** A rollout without a readiness probe, and its chart. */
async function recordTraffic() {
  const { page, call, run } = await open('?seed=1')
  await run(`${applying(shopWithoutProbe)}\nkubectl rollout status deployment/shop; sleep 3`)
  await call('chaos', traffic)
  await run('sleep 30')
  await run('kubectl set image deployment/shop shop=example/shop:2; sleep 25')
  await call('show', 'workload:shop')
  await page.locator('.view-stage').waitFor()
  await page.locator('.traffic-failed').waitFor()
  await page.waitForTimeout(1200)
  await save(page, 'traffic')
}

async function recordPage() {
  const first = await open('')
  await first.page.getByText(/\d+ ok, |no errors/).waitFor()
  await first.page.waitForTimeout(3000)
  await save(first.page, 'first-screen')
  await first.page.close()
  const lesson = await open('?lesson=rolling-update&seed=1')
  await lesson.page.locator('.lesson[data-ready="true"]').waitFor()
  await lesson.page.locator(drawn.workload.pod).first().waitFor()
  await lesson.page.waitForTimeout(1500)
  await save(lesson.page, 'lesson')
}

/** An edit that has not been applied, with its status and the hints. */
async function recordEditor() {
  const { page } = await open('')
  const replicas = await replicasLine(page)
  await replicas.click({ position: { x: 4, y: 8 } })
  for (const key of ['End', 'Backspace', '5']) await page.keyboard.press(key)
  await page
    .locator('.monaco-editor')
    .getByText(/Not\sapplied/)
    .waitFor()
  await page.mouse.move(0, 0)
  await page.waitForTimeout(1200)
  await save(page.locator('.editor'), 'editor')
}

/** Waits for the first screen's shop and for the editor's hints. */
async function replicasLine(page) {
  await page.getByText(/\d+ ok, |no errors/).waitFor()
  // Monaco replaces the editor's preview when the pointer reaches it.
  await page.locator('.editor-code').hover()
  const line = page.locator('.view-line', { hasText: 'replicas:' })
  await line.getByText('all ready').waitFor()
  // Monaco replaces the line's element while its highlighting and hints arrive.
  await page.waitForTimeout(2000)
  return line
}

async function recordDialogs() {
  const { page, run } = await open('')
  const saveDialog = async (name) => {
    await page.waitForTimeout(2000)
    await save(page.getByRole('dialog'), name)
    await page.keyboard.press('Escape')
  }
  await page.getByText(/\d+ ok, |no errors/).waitFor()
  await run('sleep 20')
  for (const replicas of [0, 3]) await run(`kubectl scale deployment/shop --replicas=${replicas}; sleep 15`)
  await page.waitForTimeout(2000)
  await save(page.getByRole('banner'), 'timeline')
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Clusters' }).click()
  await page.getByRole('button', { name: 'New cluster' }).click()
  await saveDialog('new-cluster')
  await page.getByRole('button', { name: 'Lessons', exact: true }).click()
  for (const name of ['For teachers', 'Assign homework']) await page.getByRole('tab', { name }).click()
  await page.getByLabel('Title').fill('Week 3')
  await page.getByRole('checkbox', { name: 'Your first pod' }).check()
  await saveDialog('homework')
}

async function recordExam() {
  const { page } = await open('?exam=5&draw=2&format=ckad-short')
  await page.getByRole('button', { name: 'Start the exam' }).click()
  await recordTask(page, 'exam', [
    ['ssh control-plane', 'candidate@'],
    ['k -n pixel get deployments', 'AVAILABLE'],
    ['k -n pixel describe quota', 'requests.memory'],
  ])
}

async function recordIncident() {
  const { page } = await open('?lesson=incident-v2-easy-7')
  await recordTask(page, 'incident', [['kubectl get deployments -A', 'storefront']])
}

/** Types each line, and waits for its output. */
async function recordTask(page, name, lines) {
  await page.locator('.lesson[data-ready="true"]').waitFor()
  await page.locator('.xterm').click()
  for (const [line, output] of lines) {
    await page.keyboard.insertText(line)
    await page.keyboard.press('Enter')
    await page.locator('.xterm-rows', { hasText: output }).waitFor()
  }
  await page.waitForTimeout(2000)
  await save(page, name)
  await page.close()
}

async function recordTalk() {
  const { page } = await open('?lesson=rolling-update&talk')
  const talk = page.locator('.talk')
  const advanceTo = async (type) => {
    await talk.locator('h1, .talk-text').first().waitFor()
    while ((await talk.getAttribute('data-type')) !== type) await page.keyboard.press('PageDown')
    await page.locator('.talk[data-status="ready"] .traffic').waitFor()
    await page.waitForTimeout(2000)
    await save(page, `talk-${type}`)
  }
  await advanceTo('question')
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('p')])
  await presenter.locator('.presenter-replies').waitFor()
  await presenter.waitForTimeout(1000)
  await save(presenter, 'talk-presenter')
  await advanceTo('answer')
}

/** Simulated students hand in two lessons. The last one gives up, and edits the file. */
async function recordHomework() {
  const { builtInLesson, habitsOf, handInOf, simulateWork, withEditedScore } = await tsImport(
    '../cli/lessons/simulated-class.ts',
    import.meta.url,
  )
  const lessons = ['first-pod', 'replicas'].map((id) => builtInLesson(id, 1))
  const assignment = `assignment=Week+1&seed=1&${lessons.map(({ id }) => `item=${id}`).join('&')}`
  const files = []
  for (const [index, student] of [0, 1, 2, 5, 9, 19].entries()) {
    const works = []
    for (const lesson of lessons) works.push(await simulateWork(lesson, habitsOf(student)))
    const handIn = handInOf(`Student ${index + 1}`, student === 19 ? works.map(withEditedScore) : works, assignment)
    files.push({ name: `${index + 1}.json`, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(handIn)) })
  }
  const { page, call } = await open('?seed=1&lessons')
  await call('pause')
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Class results' }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(files)
  await page.getByText(/^Verification finished/).waitFor({ timeout: 600_000 })
  await save(page.getByRole('dialog'), 'class-results')
}

/** A rollout that drops requests, beside the same rollout with a readiness probe, saved through Share → Picture. */
async function recordRollout() {
  const { page, call, run } = await open('?seed=1')
  await run(`${applying(shopWithoutProbe)}\nkubectl rollout status deploy/shop`)
  await run(`cat > with-probe.yaml <<'END'\n${shop.replace('shop:1', 'shop:2')}END\nsleep 3`)
  await call('chaos', traffic)
  await run('sleep 20')
  await call('show', 'workload:shop')
  const startMs = await call('now')
  await run('kubectl set image deployment/shop shop=example/shop:2')
  await call('seek', startMs + 30_000)
  await page.getByRole('button', { name: 'Compare' }).click()
  await page.getByRole('menuitem').first().click()
  await page.locator('.comparison .view-stage').nth(1).waitFor()
  await run('kubectl apply -f with-probe.yaml')
  await call('seek', startMs + 30_000)

  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Save a GIF or a video' }).click()
  await page.getByRole('radio', { name: '1280 × 720' }).check()
  await page.getByLabel('From', { exact: true }).fill(`${Math.floor(startMs / 1000) - 1}s`)
  await page.getByLabel('To', { exact: true }).fill(`${Math.floor(startMs / 1000) + 29}s`)
  await page.getByLabel('Length in seconds').fill('15')
  const download = page.waitForEvent('download', { timeout: 600_000 })
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await (await download).saveAs(`${directory}/rollout.gif`)
}

/** One more replica at Auto speed, whose story follows the pod from paper to the scheduler's stamp to cargo. */
async function recordDemo() {
  const { page } = await open('')
  await page.setViewportSize({ width: 1280, height: 720 })
  const readyPods = page.locator(`#diagram ${drawn.pod({ name: 'shop-', look: 'ready' })}`)
  const replicas = await replicasLine(page)
  const click = await addPointer(page)
  await recordPageGif(page, 'docs/demo.gif', { speed: 1.25 }, async () => {
    await click(replicas, { x: 104, y: 12 })
    for (const key of ['End', 'Backspace', '4']) await page.keyboard.press(key, { delay: 200 })
    await page.waitForTimeout(1000)
    await click(page.getByRole('button', { name: 'Apply', exact: true }))
    await expect(readyPods).toHaveCount(4, { timeout: 120_000 })
    await page.waitForTimeout(4000)
  })
}

/** A dropped folder is applied, loses its database and recovers. Only the view is filmed, so that the README shows it at full size. */
async function recordApplication() {
  const { page, call } = await open('?seed=1')
  await page.setViewportSize({ width: 1280, height: 600 })
  await call('setSpeed', 4)
  await page.getByRole('radio', { name: 'Application' }).check()
  await dropFolder(page, 'my-app', { 'app.yaml': readFileSync('scripts/readme-application.yaml') })
  /** @param {string} name */
  const button = (name) => page.getByRole('button', { name, exact: true })
  await button('Apply the folder').waitFor()
  const view = page.locator('[data-view="app"]')
  const clip = await page.getByRole('region', { name: 'Cluster diagram' }).boundingBox()
  const click = await addPointer(page)
  /** @param {string} action */
  const scaleDatabase = async (action) => {
    await click(button('Deployment postgres'), { x: 40, y: 12 })
    await click(button(action))
    // A selection dims the other arrows, and its objects cover the next card.
    await button('Deployment postgres').press('Escape')
  }
  await recordPageGif(page, 'docs/application.gif', { speed: 1.25, clip }, async () => {
    await click(button('Apply the folder'))
    // Cards would slide across each other while the documents arrive.
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await expect(view).toContainText('5 ready', { timeout: 120_000 })
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await call('setSpeed', 1)
    await click(button('Send traffic'))
    await click(page.getByRole('menuitem', { name: 'Send traffic to web' }))
    await page.waitForTimeout(1500)
    await scaleDatabase('Scale down')
    await view.getByText('Calls fail').first().waitFor()
    await page.waitForTimeout(6000)
    await scaleDatabase('Scale up')
    await expect(view.getByText('Calls fail')).toHaveCount(0, { timeout: 120_000 })
    await page.waitForTimeout(4500)
  })
}

/**
 * A script cannot drag a real folder, and the page takes a zip as one.
 * @param {import('@playwright/test').Page} page
 * @param {string} name
 * @param {Record<string, Uint8Array>} files
 */
async function dropFolder(page, name, files) {
  const dataTransfer = await page.evaluateHandle(
    ([fileName, bytes]) => {
      const data = new DataTransfer()
      data.items.add(new File([new Uint8Array(bytes)], fileName))
      return data
    },
    [`${name}.zip`, [...zipSync({ [name]: files })]],
  )
  await page.locator('.editor').dispatchEvent('drop', { dataTransfer })
}

/** `subject` is a page or a locator. */
async function save(subject, name) {
  await saveWebp(subject.page?.() ?? subject, await subject.screenshot(), `${directory}/${name}.webp`)
}

async function open(query) {
  const page = await browser.newPage({ viewport, colorScheme: 'light', locale: 'en-US', serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await expect(() => page.goto(address + query)).toPass({ timeout: 30_000 })
  await page.waitForFunction(() => window.wheelhouse)
  const call = (method, ...args) =>
    page.evaluate(([name, values]) => window.wheelhouse[name](...values), [method, args])
  /** Runs a line, and pauses as soon as it has finished. */
  const run = (line) =>
    page.evaluate(async (text) => {
      const { exec, pause, play, setSpeed } = window.wheelhouse
      await setSpeed(text.includes('sleep') ? 10 : 1)
      const result = exec(text)
      await play()
      const exitCode = await result
      await pause()
      if (exitCode !== 0) throw new Error(`exit code ${exitCode}: ${text}`)
    }, line)
  return { page, call, run }
}
