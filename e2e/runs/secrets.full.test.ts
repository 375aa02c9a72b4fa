// Plants a value in each way that a credential can enter a run, and looks for it in every output.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { chartCsv } from '#common/states/chart-columns.ts'
import { playFigure } from '../../cli/render/play-figure.ts'
import { invoke, temporaryDirectory } from '../../cli/testing/invoke.ts'
import { parseFence, writeFence } from '../../common/figure/fence.ts'
import { commandEntries } from '../../common/lesson/review-entries.ts'
import { runActions } from '../../common/lesson/run-actions.ts'
import type { Slide } from '../../common/lesson/talk/slides.ts'
import { parseViewName } from '../../common/lesson/view-name.ts'
import { writeLesson } from '../../common/lesson/write-lesson.ts'
import { inputContents } from '../../common/recording/input-contents.ts'
import { maskOf } from '../../common/recording/secrets.ts'
import { topologyOf } from '../../common/recording/topologies.ts'
import { withoutUnreadDrafts } from '../../common/recording/unread-drafts.ts'
import { maskedSlide, talkMask } from '../../src/features/lessons/talk/masked-talk.ts'
import { runFence } from '../../src/features/share/run-fence.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { logOutput } from '../../src/state/input/command-log.ts'
import { describeInput } from '../../src/state/input/describe-input.ts'
import { cuesOf, maskCues } from '../../src/state/time/cues.ts'
import type { Frame } from '../../workers/contract/frame.ts'
import type { Recording, SecretList } from '../../workers/contract/recording.ts'
import type { TerminalOutput } from '../../workers/contract/terminal.ts'
import { prepareTalk } from '../../workers/lessons/prepare-talk.ts'
import { TestRun, testPlatform } from '../../workers/playground/saved/testing/test-run.ts'
import { share } from '../../workers/playground/share/testing/share-run.ts'
import { encodingsOf, plant, scriptedWays, typedWays } from './planted-secrets.ts'

/**
 * - `masked`: it has no credential.
 * - `authored`: its author sees and edits the commands first. It has no answer that the terminal hid.
 * - `history`: it replays the run by design, and is its owner's own or comes with a list of what it holds.
 */
type Output = {
  readonly kind: 'masked' | 'authored' | 'history'
  /** How the paths of the sources that hand it out begin. */
  readonly sources?: readonly string[]
  readonly make: () => unknown
  /** Proves that it is not empty. */
  readonly shows?: RegExp
}

const ways = { ...scriptedWays, ...typedWays }
const frames: Frame[] = []
let run: TestRun
let values: Record<string, string>
/** After the scripted ways, and after all. */
let scripted: Recording
let recording: Recording
let secrets: SecretList
let printed: TerminalOutput[]

beforeAll(async () => {
  run = await TestRun.start(1)
  run.onFrame = (frame) => frames.push(frame)
  values = await plant(run, scriptedWays)
  scripted = await run.api.recording()
  Object.assign(values, await plant(run, typedWays))
  recording = await run.api.recording()
  secrets = await run.api.secrets()
  printed = frames.flatMap(({ terminal }) => terminal)
  run.onFrame = undefined
}, 120_000)

const figureOf = async (one: Recording): Promise<Recording> =>
  (await run.api.figureRun(one, [])).recording ?? expect.unreachable('no figure')

const fenceOf = (one: Recording): string => {
  const fence = runFence({ ...one, topology: topologyOf(1, 'single', undefined, 'page') })
  return fence ? writeFence(fence) : ''
}

const outputs: Readonly<Record<string, Output>> = {
  'the slides of a run': {
    kind: 'masked',
    make: async () => (await prepareTalk(testPlatform, recording, 0)).slides,
    shows: /ann +\| ••••.*Login Succeeded.*got ••••/,
  },
  'the slides of a lesson': {
    kind: 'masked',
    make: () => {
      const logs = { 0: printed.reduce(logOutput, []) }
      const lines = logs[0].flatMap(({ line }) => line.split('\n'))
      const part = { key: '0', script: '', isFirst: true, isLast: true }
      const slide: Slide = { page: 0, type: 'run', text: '', run: part, code: { type: 'command', lines, prompts: [] } }
      return maskedSlide(slide, { slides: [slide], runs: {}, logs }, talkMask(secrets, [slide], logs))
    },
    shows: /client-key-data: ••••/,
  },
  'captions and sequences': {
    kind: 'masked',
    make: async () => {
      const { api } = run
      const stories = []
      for (const { id } of (await api.story()).lists) {
        await api.moveStory({ type: 'go', list: id, index: 'last' })
        stories.push(await api.story(), await api.view({ type: 'sequence', subject: '' }))
      }
      await api.seek(recording.untilMs)
      return stories
    },
    shows: /POSTGRES_PASSWORD=••••/,
  },
  'the timeline': {
    kind: 'masked',
    make: () => run.api.timeline(0, recording.untilMs, 100),
    shows: /••••/,
  },
  // picture.spec.ts checks that an SVG holds nothing but the drawing.
  'an SVG, a PNG and a print': {
    kind: 'masked',
    sources: ['src/features/picture/'],
    make: async () => [
      frames.map(({ messages, objects }) => [messages, objects]),
      ...(await Promise.all(
        ['path', 'pod:web', 'pod:db', 'workload:api', 'service:db', 'etcd', 'apiserver', 'apply:Pod/web', 'app'].map(
          (name) => run.api.view(parseViewName(name) ?? expect.unreachable(name)),
        ),
      )),
    ],
    shows: /hooks\/••••/,
  },
  'a chart and its CSV file': {
    kind: 'masked',
    sources: ['src/features/views/chart/'],
    make: async () => {
      const { chart } = await run.api.view({ type: 'charts', subject: 'api' })
      return chart && [chart, chartCsv(chart)]
    },
    shows: /••••.*timeMs,/,
  },
  'a GIF and a video': {
    kind: 'masked',
    make: () => maskCues(cuesOf(recording.inputs, printed), secrets),
    shows: /echo -n •••• \| base64/,
  },
  'a fence': {
    kind: 'masked',
    sources: ['src/features/share/embed-panel.tsx', 'embed/figure-editor/'],
    make: async () => fenceOf(await figureOf(scripted)),
    shows: /POSTGRES_PASSWORD=sample01/,
  },
  'a fence with a recording': {
    kind: 'masked',
    make: () => figureOf(recording),
    shows: /password = sample\d\d/,
  },
  'a live figure, and the stills of render and publish': {
    kind: 'masked',
    sources: ['cli/commands/render.ts', 'cli/render/', 'embed/article/'],
    make: async () => {
      const { cues, setup } = await playFigure(parseFence(fenceOf(scripted)), '', playerText.en)
      return [cues, setup]
    },
    shows: /client-key-data: ••••/,
  },
  'the text, JSON, trace, annotations and step summary of check': {
    kind: 'masked',
    sources: ['cli/commands/check.ts'],
    make: checkOutputs,
    shows: /connecting to ••••/,
  },
  'the list of what a link with the history holds': {
    kind: 'masked',
    sources: ['src/explain/files/shared-cluster.tsx'],
    make: async () => (await run.api.sharedContents(recording)).credentials,
    shows: /kubectl create secret generic one …/,
  },
  'a lesson that is made from a run': {
    kind: 'authored',
    sources: [
      'src/features/lessons/author/',
      'src/features/lessons/player/',
      'src/features/lessons/sources/',
      'src/features/lessons/scorm/',
      'cli/lessons/',
    ],
    make: () => {
      const actions = runActions(recording.inputs).map((action) => ({ ...action, step: 0 }))
      const steps = [{ title: 'Step', text: '', notes: '', showsCommands: true, checks: [] }]
      const files = writeLesson({ title: 'Lesson', description: '', topology: recording.topology, steps, actions })
      return [actions, [...files.values()].map((file) => strFromU8(file))]
    },
  },
  'the commands of a review, the trace, and the label of Undo': {
    kind: 'authored',
    make: () => [
      commandEntries(recording.inputs),
      frames.map(({ trace }) => trace),
      recording.inputs.map(describeInput),
    ],
  },
  'a link, a QR code, Share as a file and an SVG with the cluster': {
    kind: 'masked',
    sources: ['src/features/share/share-present.ts'],
    make: async () => {
      const { values: listed, ...shared } = await share(run, await run.api.userFiles())
      // The dialog names a replaced value by its places.
      return [shared, listed.programs, listed.replaced.map(({ places }) => places)]
    },
    shows: /POSTGRES_PASSWORD.{1,30}(sample|c2FtcGxl)/,
  },
  'a link with the history, and the player’s API': {
    kind: 'history',
    sources: [
      'src/features/share/',
      'src/bridge/files/share-run.ts',
      'embed/frame/perform.ts',
      'embed/frame/open-in-application.ts',
      'embed/frame/sleep.ts',
    ],
    make: () => withoutUnreadDrafts(recording).recording,
  },
  'Save as a file, a hand-in, serve --data and save()': {
    kind: 'history',
    sources: ['src/features/sessions/', 'src/features/lessons/homework/', 'cli/data/'],
    make: () => recording,
  },
}

/** These write only what the user has named, or nothing of a run. */
const otherSources = [
  'src/ui/save-file.ts',
  'src/features/manifest-editor/tree/download-files.ts',
  'src/features/lessons/catalog/catalog-dialog.tsx',
  'common/figure/fence.ts',
  'cli/bridge/',
  'cli/commands/export.ts',
  'cli/commands/run.ts',
  'cli/commands/serve.ts',
]

/** Every planted value is in a Secret, and a failing container prints it. */
async function checkOutputs(): Promise<unknown> {
  const [url = '', token = '', rejected = '', ...others] = Object.values(values)
  const stringData = { URL: `postgres://app:${url}@db/app`, TOKEN: token, ALL: others.join('\n') }
  const pod = (name: string, script: string): object => {
    const container = {
      name,
      image: 'busybox',
      command: ['sh', '-c', script],
      envFrom: [{ secretRef: { name: 'db' } }],
    }
    return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [container] } }
  }
  const objects = [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, stringData },
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'plain' }, data: { key: rejected } },
    pod('url', 'echo "connecting to $URL"; exit 1'),
    pod('traced', 'set -x; test "$TOKEN" = other'),
    pod('encoded', 'echo "as me:$TOKEN" | base64; exit 1'),
    pod('long', 'echo $ALL; exit 1'),
  ]
  const directory = temporaryDirectory({ 'app.yaml': objects.map((one) => JSON.stringify(one)).join('\n---\n') })
  const summary = join(directory, 'summary.md')
  vi.stubEnv('GITHUB_ACTIONS', 'true').stubEnv('GITHUB_STEP_SUMMARY', summary)
  onTestFinished(() => void vi.unstubAllEnvs())
  const check = (flags: string): Promise<unknown> => invoke(`check --nodes 1 ${flags}`, [join(directory, 'app.yaml')])
  return [await check('--json'), await check('-o trace'), readFileSync(summary, 'utf8')]
}

function waysFoundIn(output: unknown): string[] {
  const text = JSON.stringify(output)
  return Object.keys(ways).filter((way) => encodingsOf(values[way] ?? '').some((one) => text.includes(one)))
}

it('has brought a value into the run in every way', () => {
  expect(waysFoundIn([recording.inputs, printed])).toEqual(Object.keys(ways))
  expect(recording.inputs.filter((input) => input.type === 'stdin' && input.isHidden)).toHaveLength(4)
})

it.each(Object.entries(outputs))('%s', { timeout: 120_000 }, async (_, { kind, make, shows = /kubectl/ }) => {
  const output = await make()
  const found = waysFoundIn(output)
  if (kind === 'history')
    expect(found).toEqual(expect.arrayContaining(Object.keys(ways).filter((way) => !ways[way]?.printed)))
  else expect(found.filter((way) => kind === 'masked' || ways[way]?.isHidden)).toEqual([])
  expect(JSON.stringify(output)).toMatch(shows)
})

it('lists every source that hands something out among the outputs', () => {
  const handsOut = /\b(saveFile|saveText|packRun|shareRun|packedLink|writeFence|elementSvg|(write|append)File(Sync)?)\(/
  const listed = [...otherSources, ...Object.values(outputs).flatMap(({ sources = [] }) => sources)]
  const unlisted = ['src', 'embed', 'cli']
    .flatMap((top) =>
      readdirSync(top, { recursive: true, encoding: 'utf8' }).map((path) => `${top}/${path.replaceAll('\\', '/')}`),
    )
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !/\/(testing|bench|conformance|compatibility)\//.test(path))
    .filter((path) => !listed.some((start) => path.startsWith(start)) && handsOut.test(readFileSync(path, 'utf8')))
  expect(unlisted).toEqual([])
})

it('a fence and a recording with made-up credentials still run', { timeout: 120_000 }, async () => {
  const { problems, cues } = await playFigure(
    parseFence(`# reveal: yes\n${fenceOf(await figureOf(scripted))}`),
    '',
    playerText.en,
  )
  expect(problems).toEqual([])
  expect(JSON.stringify(cues)).toMatch(/ann +\| sample\d\d/)
  const again = await TestRun.open(await figureOf(recording))
  const resultsOf = ({ inputs }: Pick<Recording, 'inputs'>): unknown => inputs.map(({ result }) => result)
  expect(resultsOf(await again.api.recording())).toEqual(resultsOf(recording))
  expect(again.output).toContain('Login Succeeded')
})

it('a figure has the values of a copied folder replaced, and a key store gets no figure', async () => {
  const withFile = (name: string, text: string): Recording => ({
    ...recording,
    inputs: [
      { atMs: 1, type: 'file', name: 'app/', base64: btoa(strFromU8(zipSync({ [name]: strToU8(text) }), true)) },
    ],
  })
  const { inputs } = await figureOf(withFile('app.ini', 'salt = made-up-71\nport = 80\n'))
  const base64 = inputs.find((input) => input.type === 'file')?.base64 ?? ''
  expect(strFromU8(unzipSync(strToU8(atob(base64), true))['app.ini'] ?? new Uint8Array())).toMatch(
    /^salt = hidden_\d+\nport = 80\n$/,
  )
  expect((await run.api.figureRun(withFile('keys.p12', '\0'), [])).recording).toBeUndefined()
})

it('a figure has no value of a manifest or of a command that is not known to be harmless', async () => {
  const own = await TestRun.start(1)
  await own.sh(
    "kubectl apply -f - <<'END'\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {salt: kestrel}\nEND",
  )
  await own.sh('kubectl create configmap b --from-literal=pepper=marlin --from-literal=level=debug')
  const { recording: figure } = await own.api.figureRun(await own.api.recording(), [])
  expect(JSON.stringify(figure?.inputs)).toMatch(/salt: hidden_\d.*pepper=hidden_\d --from-literal=level=debug/)
})

it('a figure has no value of an object that is gone, also after a restore, and lists its commands', async () => {
  const own = await TestRun.start(1)
  await own.sh('kubectl create secret generic a --from-literal=ANYTHING=kestrel; kubectl delete secret a')
  await own.sh('kubectl create deployment web --image=nginx; kubectl set env deployment/web SALT=marlin DB=ledger')
  await own.sh('kubectl delete deployment web; echo kestrel ledger')
  const restored = await TestRun.restore(await own.api.recording())
  const { recording: figure, values } = await restored.api.figureRun(await restored.api.recording(), [])
  const lines = figure?.inputs.flatMap((input) => (input.type === 'exec' ? input.line : []))
  expect(lines?.join()).toMatch(/ANYTHING=(\w+\d);.*SALT=hidden_\d DB=ledger,.*echo \1 ledger$/)
  expect(values.replaced.map(({ value }) => value).sort()).toEqual(['kestrel', 'marlin'])
  expect(values.programs.map(({ text }) => text)).toEqual(lines)
})

it('shows an audience what was typed to a program only after a prompt that asks for no password', async () => {
  const own = await TestRun.start(1)
  await own.sh('kubectl run pg --image=postgres:17 --env=POSTGRES_PASSWORD=made-up-tide --expose --port=5432; sleep 40')
  await own.converse('kubectl run c -it --restart=Never --image=postgres:17 -- psql -h pg -U postgres', 'made-up-tyda')
  await own.converse('read -p "Token? " token', 'made-up-reef')
  await own.converse(
    'kubectl run d -it --rm --restart=Never --image=busybox -- sh',
    'echo first',
    'echo second',
    'exit',
  )
  const saved = await own.api.recording()
  const shown = JSON.stringify([
    await prepareTalk(testPlatform, saved, 0).then(({ slides }) => slides),
    saved.inputs.map(describeInput),
    runActions(saved.inputs),
    await own.api.timeline(0, saved.untilMs, 10),
    await own.api.figureRun(saved, []).then((figure) => figure.recording),
  ])
  expect(shown).not.toMatch(/made-up-(tyda|reef)/)
  expect(saved.inputs.map(describeInput)).toEqual(expect.arrayContaining(['echo first', 'echo second']))
})

it('masks no word of a name, because the name shows elsewhere', async () => {
  const own = await TestRun.start(1)
  await own.sh(
    'kubectl create secret generic bookshop-main-db --from-literal=password=bookshop --from-literal=b=main-db',
  )
  expect(maskOf(await own.api.secrets())('bookshop-main-db has password=bookshop')).toBe(
    'bookshop-main-db has password=••••',
  )
})

it('masks a password that was typed ahead of its prompt, and names the commands with a hidden answer', async () => {
  const early = 'made-up-wave-18'
  const own = await TestRun.start(1)
  await own.converse('sleep 4; htpasswd -c auth deckhand', early, early)
  const saved = await own.api.recording()
  const { slides } = await prepareTalk(testPlatform, saved, 0)
  expect(JSON.stringify([slides, runActions(saved.inputs), saved.inputs.map(describeInput)])).not.toContain(early)
  expect((await own.api.sharedContents(saved)).credentials).toEqual(['sleep …'])

  expect(await own.converse('read -rsp "Token? " TOKEN', 'made-up-kelp-71')).toBe('Token?')

  const { credentials } = await run.api.sharedContents(recording)
  expect(credentials).toEqual(expect.arrayContaining(['docker login …', 'kubectl exec db …', 'read …']))
  expect((await inputContents((await TestRun.restore(recording)).api.inputs)).credentials).toEqual(credentials)
})
