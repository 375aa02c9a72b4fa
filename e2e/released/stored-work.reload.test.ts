// What users saved with earlier releases opens whole in the page. A release adds rows to the table.
import { expect, it, onTestFinished, vi } from 'vitest'
import { summarize } from '../../common/lesson/homework/row-summary.ts'
import type { LessonProgress } from '../../src/features/lessons/catalog/progress.ts'
import { newProfile } from '../page/browser-globals.ts'
import { openInProcess } from '../page/in-process-link.ts'
import { openEditor } from '../page/open-editor.ts'
import { enterLesson, lessonPlayer } from '../page/open-lesson.ts'
import { eventually, openPage, type Page } from '../page/open-page.ts'
import { openTerminal } from '../page/open-terminal.ts'
import { runNotice } from '../page/page-state.ts'
import {
  addressIn,
  type Contents,
  expectContents,
  openCluster,
  openStored,
  type Source,
  savedFile,
} from './open-stored.ts'

type StoredWork = Source & Contents & { readonly more?: (page: Page) => Promise<void> }

const formatOneRun = (from: string) => ({
  pods: { 'web-7887448d46-gdm7g': 1 },
  commands: [
    'kubectl get configmap pod-deleted by-pod-ip by-cluster-ip',
    'kubectl get pods -l track=canary | grep gdm7g',
    'kubectl get pods -l app=quarantine | grep lpqqv',
    'kubectl exec web-7887448d46-w5dfj -- cat /usr/share/nginx/html/index.html | grep -x mine',
  ],
  more: async () => expect(await runNotice()).toMatchObject({ type: 'opened', from, replayed: 'equivalent' }),
})

const helmPod = 'web-nginx-fd546c556-m7pzz'
const helmShop = {
  pods: { [helmPod]: 1 },
  commands: [
    'helm status web | grep deployed',
    `kubectl get pods -l track=canary | grep ${helmPod}`,
    `kubectl exec ${helmPod} -- test -s /tmp/note`,
    'ssh worker-1 sudo stat -c %a /root/note | grep -x 600',
    'ssh worker-1 sudo nerdctl ps | grep side',
  ],
}

const frozenLesson = {
  step: 'The app is ',
  commands: ['kubectl get deployments -o name | grep -E "web|shop"', 'grep "an asset" ~/note.txt'],
}

const shopWithTraffic = {
  pods: { 'shop-': 4 },
  commands: ['kubectl get configmap banner', 'curl -fs https://files.example.org/app/banner.yaml | grep banner'],
  more: async (page: Page) =>
    expect((await page.queryView({ type: 'service', subject: 'shop' })).traffic?.perSecond).toBe(4),
}

const hasRows = (rows: string) =>
  `[ "$(kubectl exec db -- psql -U postgres -tAc 'SELECT body FROM notes' | xargs)" = '${rows}' ]`

const chartFiles = {
  tabs: ['hello-web.yaml', 'app/물때 표.txt', 'web/big.yaml'],
  text: 'replicaCount: 2',
  commands: ['test -s closed.txt -a -s web/Chart.yaml'],
}

const newPier = {
  tabs: ['notes.txt'],
  text: 'not saved yet 배',
  commands: [
    'kubectl get pods | grep "^tug-.*Running"',
    'test "$(readlink pier/current.yaml)" = tug.yaml',
    'test "$(stat -c %a pier/run.sh)" = 750',
    'test -d pier/empty -a -s log.txt -a -s closed.txt',
    'kubectl get configmap script notes instead',
    'jq -r ".auths[].auth" ~/.docker/config.json | base64 -d | grep -q ":password-not-recorded$"',
  ],
}

/** The database is scaled to zero under traffic, a release crashes, and a node is cordoned. */
const failures = (token: string) => [
  'kubectl get deployment postgres | grep -q 0/0',
  'kubectl get pods -l app=search -o jsonpath={..spec..image} | grep -q bad-release:crashes',
  'kubectl get node worker-2 | grep -q SchedulingDisabled',
  'kubectl get service web -o yaml | grep -q "wheelhouse/calls: -search"',
  `kubectl get secret api -o jsonpath={.data.token} | base64 -d | grep -qx '${token}'`,
]
const failsRequests = (page: Page) =>
  eventually(async () => {
    const { traffic } = await page.queryView({ type: 'app', subject: '' })
    expect(traffic?.lastFailure).toBeDefined()
  })
const sharedFailures = { commands: failures('sample[0-9]*'), more: failsRequests }
const ownWork = {
  commands: [
    ...failures('tide-4-Harbor-91'),
    'grep -q tide-4-Harbor-91 my-app/app.yaml',
    'kubectl uncordon worker-2; kubectl scale deployment/postgres --replicas=1; kubectl rollout status deployment/postgres; sleep 10',
    `kubectl exec deploy/postgres -- psql -U postgres -Atc 'select name from ships' | grep -qx 배`,
  ],
}

const storedWork: readonly StoredWork[] = [
  // 0.1.0
  { file: 'de8cba8/link.txt', ...formatOneRun('link') },
  { file: 'de8cba8/session.wheelhouse.json', ...formatOneRun('file') },
  { file: 'de8cba8/picture.svg', ...formatOneRun('file') },

  // 0.2.0
  { file: '12b69d0/link.txt', ...helmShop },
  { file: '12b69d0/session.wheelhouse.json', ...helmShop },
  { file: '12b69d0/browser-storage.json', session: 'my3ywgit-0qrswz0r', ...helmShop },
  { file: '12b69d0/lesson-link.txt', ...frozenLesson },
  {
    file: '12b69d0/frozen-lesson.zip',
    ...frozenLesson,
    async more() {
      const { mergeProgress, useProgress } = await import('../../src/features/lessons/catalog/progress.ts')
      mergeProgress('progress.json', new Uint8Array(await savedFile('12b69d0/progress.json').arrayBuffer()))
      expect(useProgress.getState()).toMatchObject({
        'first-pod': { solved: 1, total: 2 },
        [await importedKey('Frozen lesson')]: { solved: 2, total: 4 },
      })
    },
  },
  {
    file: '12b69d0/browser-storage.json',
    step: 0,
    commands: ['grep task-two ~/mine'],
    async more(page) {
      const { openTask, useExam } = await import('../../src/features/lessons/exam/exam.ts')
      expect(useExam.getState().exam?.current).toBe(1)
      await openTask(0)
      await expectContents(page, { step: 0, commands: ['grep task-one ~/mine'] })
    },
  },
  {
    file: '12b69d0/browser-storage.json',
    at: '?lesson=first-pod',
    step: 1,
    commands: ['kubectl get pod web'],
    async more(page) {
      const { startLesson } = await lessonPlayer()
      await startLesson('first-pod', { isFresh: true })
      await expectContents(page, { step: 'Start the shop' })
      await startLesson(await importedKey('Frozen lesson'))
      await expectContents(page, { step: 'Expose it on port', commands: ['kubectl get configmap second-step'] })
    },
  },

  // 0.3.0
  { file: 'e4981b1/session.wheelhouse.json', ...shopWithTraffic },
  { file: 'e4981b1/browser-storage.json', session: 'my4oj95y-tyqa82o4', ...shopWithTraffic },
  {
    file: 'e4981b1/lesson-link.txt',
    step: 0,
    async more() {
      const [first] = (await lessonPlayer()).state().lesson?.pages ?? []
      expect([JSON.stringify(first), first?.view]).toEqual([
        expect.stringContaining('Will requests fail?'),
        'workload:shop',
      ])
    },
  },
  {
    file: 'e4981b1/incident-link.txt',
    step: 'I have been trying to place an order',
    commands: [
      'kubectl get pods -A | grep "inventory.*Pending"',
      '[ $(kubectl get pods -A | grep -c "storefront.* 0/1") = 2 ]',
    ],
  },
  {
    file: 'e4981b1/browser-storage.json',
    at: '?lesson=rolling-update',
    step: 1,
    async more(page) {
      const { startLesson, state } = await lessonPlayer()
      await startLesson('incident-v1-medium-42')
      await expectContents(page, { step: 0, commands: ['grep incident ~/mine'] })
      expect(state().attempt?.hints).toEqual({ 0: 1 })
      await startLesson(await importedKey('Frozen steps'))
      await expectContents(page, { step: 'Apply the same update with a readiness probe.' })
    },
  },

  // 0.4.0
  {
    file: '7d506bd/browser-storage.json',
    at: '?lesson=first-pod',
    step: 1,
    commands: ['grep homework ~/mine'],
    async more() {
      const { ownStudent } = await import('../../src/state/student.ts')
      const { useAssignments } = await import('../../src/features/lessons/homework/assignment-store.ts')
      const { collectWork } = await import('../../src/features/lessons/homework/student-work.ts')
      const [first] = await collectWork(useAssignments.getState().assignments[0])
      expect(ownStudent().name).toBe('Student 1')
      expect(first?.work).toMatchObject({ source: 'first-pod', runs: expect.any(String) })
      expect(first?.work.steps.filter(({ score }) => score === 1)).toHaveLength(1)
    },
  },
  {
    file: '7d506bd/browser-storage.json',
    session: 'my6q3389-v400vfp3',
    commands: ['[ $(kubectl get deployment web -o jsonpath={.spec.replicas}) = 2 ]'],
    async more() {
      const { openDraft, useDraft } = await import('../../src/features/lessons/author/draft.ts')
      openDraft()()
      expect(useDraft.getState().draft?.steps[0]?.notes).toBe('Ask who creates the pod.')
    },
  },

  // 0.5.0
  {
    file: '0.5.0/session.wheelhouse.json',
    pods: { 'server-': 1 },
    commands: ['curl -s $(minikube service server --url) | grep "Dogs: 1"', 'grep express server.js'],
  },
  { file: '0.5.0/browser-storage.json', at: '?lesson=first-pod&talk=', more: async () => void (await talkAt(3)) },
  {
    file: '0.5.0/browser-storage.json',
    at: '?seed=1',
    async more(page) {
      await resumeHomework()
      const commands = ['kubectl get configmap menu', '! kubectl get secret menu']
      await expectContents(page, { step: 0, commands })
      expect(JSON.stringify((await lessonPlayer()).state().lesson?.pages[0])).toContain('It is in etcd now.')
    },
  },

  // 0.7.0
  {
    file: '218ec32/link.txt',
    pods: { db: 1, 'cart-': 2 },
    commands: ['kubectl get node minikube minikube-m02', hasRows('kept')],
  },
  {
    file: '218ec32/browser-storage.json',
    at: '?topology=minikube&seed=11',
    pods: { db: 1 },
    text: '# not saved yet 배',
    async more(page) {
      await redo(/^kubectl exec db/)
      await redo(/^kubectl cordon/)
      const cordoned = 'kubectl get node minikube-m02 | grep SchedulingDisabled'
      await expectContents(page, { commands: [hasRows('kept redone'), cordoned] })
      await (await openEditor()).apply()
      const applied = 'kubectl get deployment/cart -o jsonpath={..env[0].value} | grep -x rough'
      await expectContents(page, { commands: [applied] })
    },
  },
  {
    file: '218ec32/helm-attempt-storage.json',
    at: '?lesson=cka-helm-template',
    step: 'bitnami',
    async more() {
      const [player, terminal] = [await lessonPlayer(), await openTerminal()]
      await player.showSolution()
      await eventually(async () => {
        await player.check('wait')
        expect(localStorage['wheelhouse.lesson-progress'], terminal.text()).toContain('"isDone":true')
      })
    },
  },

  // 1.0.0
  {
    file: '1.0.0/link.txt',
    pods: { 'cart-': 2 },
    tabs: ['app/cart.yaml', 'notes.txt'],
    commands: ["grep -qx 'written in the editor 배' notes.txt"],
  },
  {
    file: '1.0.0/browser-storage.json',
    at: '?seed=12&workers=1',
    pods: { 'cart-': 2 },
    text: 'not read yet 배',
    commands: ['test -e second'],
    async more(page) {
      await recoverUndone()
      await expectContents(page, { commands: ['test -e first && test ! -e second'] })
    },
  },
  {
    file: '1.0.0/lesson-storage.json',
    at: '?lesson=services&step=3',
    step: 'Replace every pod',
    commands: ['grep -q mine step-3.txt', 'kubectl get service shop'],
  },
  { file: 'cfe5aba/link.txt', ...chartFiles },
  { file: 'cfe5aba/session.wheelhouse.json', ...chartFiles },
  {
    file: 'cfe5aba/skipped-steps-storage.json',
    at: '?lesson=services&step=3',
    step: 'Replace every pod',
    commands: ['grep -qx mine ~/note.txt'],
    more: hasSkippedTwoSteps,
  },

  // 1.1.0
  {
    file: '1.1.0/link.txt',
    pods: { 'till-': 1 },
    commands: ["grep -qx '# first cluster 배' hello-web.yaml", 'test -x shop/app.yaml'],
  },
  {
    file: '1.1.0/browser-storage.json',
    pods: { 'till-': 1 },
    text: 'second cluster, not read yet',
    async more(page) {
      await openCluster('cart')
      await expectContents(page, {
        pods: { 'cart-': 2 },
        text: 'first cluster 배',
        commands: ['test -x shop/app.yaml'],
      })
    },
  },
  {
    file: '1.1.0/lesson-storage.json',
    at: '?lesson=services&step=call-it-by-name',
    step: 'Call it by name',
    commands: ['grep -qx mine notes.txt'],
  },
  { file: 'b43722e/link.txt', ...newPier },
  {
    file: 'b43722e/cluster.wheelhouse.json',
    async more(page) {
      await redo(/undone/)
      await expectContents(page, { ...newPier, commands: [...newPier.commands, 'kubectl get configmap undone'] })
      await recoverUndone()
      await expectContents(page, { commands: ['kubectl get configmap displaced', '! kubectl get configmap instead'] })
    },
  },
  { file: 'b43722e/step-link.txt', step: 'Crash it', more: hasSkippedTwoSteps },
  {
    file: 'b43722e/attempt-storage.json',
    at: 'b43722e/assignment-link.txt',
    async more(page) {
      await resumeHomework({ solved: 2, total: 5 })
      const linked = await page.goTo(await addressIn('b43722e/step-link.txt'))
      await (await import('../../src/features/lessons/homework/ask-student.ts')).continueAsStudent()
      const commands = ['kubectl get pod shop | grep -q Running', 'grep -qx mine ~/note.txt']
      await expectContents(linked, { step: 'Crash it', commands })
    },
  },

  // 1.2.0
  { file: '1.2.0/link.txt', pods: { 'barge-': 2 }, commands: ["grep -qx 'typed into cat' note.txt"] },
  {
    file: '1.2.0/talk-storage.json',
    pods: { 'barge-': 2 },
    async more() {
      await openCluster('Demonstration')
      expect(await talkAt(5)).toContainEqual(
        expect.objectContaining({
          line: expect.stringContaining('cat note.txt'),
          output: expect.stringContaining('typed into cat'),
        }),
      )
    },
  },
  {
    file: '1.2.0/attempt-storage.json',
    at: '1.2.0/assignment-link.txt',
    async more(page) {
      await resumeHomework({ solved: 1, total: 7 })
      const commands = ["helm get values shop | grep -qx 'replicas: 3'", 'grep -qx mine notes.txt']
      await expectContents(page, { step: 'Change one value', commands })
    },
  },

  // 1.3.0
  { file: '1.3.0/exercise-link.txt', ...sharedFailures },
  { file: '1.3.0/shared.wheelhouse.json', ...sharedFailures },
  { file: '1.3.0/shared.svg', ...sharedFailures },
  {
    file: '1.3.0/cluster.wheelhouse.json',
    more: (page) => failsRequests(page).then(() => expectContents(page, ownWork)),
  },
  {
    file: '1.3.0/browser-storage.json',
    async more(page) {
      const { keptTerminalOutput } = await import('../../src/bridge/terminal-output.ts')
      expect(JSON.stringify(keptTerminalOutput())).toContain('written before the checkpoint')
      await failsRequests(page)
      await expectContents(page, ownWork)
    },
  },
]

it.for(storedWork.map((work) => [[work.file, work.at ?? work.session ?? []].flat().join(' at '), work] as const))(
  'opens %s',
  async ([, work]) => {
    const page = await openStored(work)
    await expectContents(page, work)
    await work.more?.(page)
  },
)

it.for([
  ['7d506bd/Week-3-Student-1.hand-in.json', 1, 9],
  ['1.1.0/week-1.hand-in.json', 1, 7],
  ['b43722e/Week-10-Student-1.hand-in.json', 1, 4],
  ['1.2.0/Week-12-Student-1.hand-in.json', 1, 6],
  ['1.3.0/Week-13-Student-1.hand-in.json', 1, 4],
] as const)('gives %s %i of %i points in Class results', async ([file, score, steps]) => {
  vi.doMock('../../src/bridge/connect.ts', () => ({ openWorker: openInProcess }))
  onTestFinished(() => vi.doUnmock('../../src/bridge/connect.ts'))
  await (await openPage('?lessons')).pause()
  Object.assign(navigator, { hardwareConcurrency: 1 })
  const { addFiles, useResults } = await import('../../src/features/lessons/homework/results-store.ts')
  await addFiles([savedFile(file)])
  await eventually(() => expect(useResults.getState().isVerifying).toBe(false))
  const { tables, verifications } = useResults.getState()
  const rows = tables.flatMap((table) => table.rows.map((row) => summarize(table, row, verifications)))
  expect(rows).toMatchObject([{ status: 'verified', score, steps }])
})

it('has the text that 0.6.0 kept for the editor and for a step', async () => {
  const profile = newProfile()
  Object.assign(profile.localStorage, JSON.parse(await savedFile('ff975c8/editor-drafts.json').text()))
  const page = await openPage('?lesson=manifests&seed=42', profile)
  await enterLesson(page)
  const { stepBuffer } = await import('../../src/state/lessons/step-buffer.ts')
  await eventually(() => expect(stepBuffer()?.text).toContain('# my draft'))
  await expectContents(await page.goTo('./'), { text: '# my note 배' })
  expect((await import('../../src/state/storage/session.ts')).useSession.getState().name).toBe('Recovered files')
})

it('opens the board of a link of 0.7.0, even with the period of a sentence', async () => {
  const [{ link }] = JSON.parse(await savedFile('218ec32/boards.json').text())
  const player = await enterLesson(await openPage(`${new URL(link).search}.`))
  expect(player.state().attempt?.key).toBe(new URL(link).searchParams.get('lesson'))
})

async function importedKey(title: string): Promise<string> {
  const { useLibrary } = await import('../../src/features/lessons/sources/library.ts')
  return eventually(() => {
    const cards = useLibrary.getState().imports.flatMap(({ sections }) => sections.flatMap(({ lessons }) => lessons))
    return cards.find((card) => card.title.en === title)?.key ?? expect.unreachable(title)
  })
}

/** Continues the lesson of the stored assignment that the student has begun. */
async function resumeHomework(progress: Partial<LessonProgress> = {}): Promise<void> {
  const player = await lessonPlayer()
  const { continueAsStudent } = await import('../../src/features/lessons/homework/ask-student.ts')
  const { useAssignments } = await import('../../src/features/lessons/homework/assignment-store.ts')
  const { keysOfSource } = await import('../../src/features/lessons/homework/lesson-source.ts')
  const { useProgress } = await import('../../src/features/lessons/catalog/progress.ts')
  await continueAsStudent()
  const [{ items, seed } = expect.unreachable()] = useAssignments.getState().assignments
  const keys = (await Promise.all(items.map(keysOfSource))).flat()
  const key = keys.find((one) => useProgress.getState()[one]) ?? expect.unreachable()
  expect(useProgress.getState()[key]).toMatchObject(progress)
  await player.startLesson(key, { seed })
  await player.entered()
}

async function hasSkippedTwoSteps(): Promise<void> {
  const { entries = [] } = (await lessonPlayer()).state().attempt ?? {}
  expect(entries.map(({ skip }) => skip !== undefined)).toEqual([true, true, false])
}

async function redo(line: RegExp): Promise<void> {
  const { useUndo } = await import('../../src/state/time/undo.ts')
  await (await import('../../src/bridge/undo/undo.ts')).move('redo')
  expect(useUndo.getState().last).toMatchObject({ direction: 'redo', change: { line: expect.stringMatching(line) } })
}

async function recoverUndone(): Promise<void> {
  await (await import('../../src/bridge/undo/recover.ts')).recover('redo')
}

/** Conducts the open talk as its stage does, and returns the recorded commands of the slide. Slides count from 1. */
async function talkAt(slide: number) {
  const { state } = await lessonPlayer()
  const { conduct } = await import('../../src/features/lessons/talk/driver.ts')
  const { useTalk } = await import('../../src/features/lessons/talk/talk-store.ts')
  const stop = conduct(await eventually(() => state().lesson ?? expect.unreachable()))
  try {
    await eventually(() =>
      expect(useTalk.getState()).toMatchObject({ index: slide - 1, status: expect.stringMatching(/ready|running/) }),
    )
    const { logAt } = await import('../../src/features/lessons/talk/recorded-talk.ts')
    const { slides, index, recorded } = useTalk.getState()
    const span = recorded?.spans[slides[index]?.page ?? -1]
    return span ? logAt(span.commands, span.toMs) : []
  } finally {
    stop()
  }
}
