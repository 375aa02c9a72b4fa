// Reads a Killercoda scenario and our additions under the key `wheelhouse`. docs/authoring.md describes the format.

import type { Lesson, LessonCluster, LessonPage, LessonScript } from '../../workers/contract/lesson.ts'
import { presetMinors, simulatedVersion } from '../recording/kubernetes-version.ts'
import { isLocalTool } from '../recording/local-clusters.ts'
import { topologyKind } from '../recording/topologies.ts'
import { readAssets } from './assets.ts'
import { commandsIn } from './code-blocks.ts'
import { applyCommand } from './editor-file.ts'
import { isProgram } from './file-language.ts'
import { descriptionScripts } from './image-descriptions.ts'
import { JsonField } from './json-field.ts'
import { decodeText, LessonError, type LessonFiles, lessonLimits, parseJson } from './lesson-files.ts'
import { LessonReader } from './lesson-reader.ts'
import { lessonTopology } from './lesson-topology.ts'
import { aspects } from './parts.ts'
import { solutionIn } from './published-solution.ts'
import { readObservation } from './read-observation.ts'
import { readCaptions, readMoment, readPane, readParts, readShownObject } from './read-presentation-keys.ts'
import {
  readComparison,
  readControl,
  readExpectation,
  readFile,
  readFlag,
  readGoal,
  readPrediction,
  readQuiz,
  readRound,
  readSpeed,
  readTraffic,
} from './read-step-keys.ts'
import { readAllowedEffect, readTaskKeys } from './read-task-keys.ts'
import { stepNameReader } from './step-name.ts'
import { readVariables } from './variables.ts'
import { parseViewName, unknownViewMessage } from './view-name.ts'

export const lessonKeys =
  'title description minutes settle revision introduces puzzle topology kubernetesVersion workers cpus login host user troubleshooting domain exams weight docs allowedEffects variables captions parts intro steps finish'
export const pageKeys =
  'title name earlierBackground fault solution alternatives wrong hints quiz predict observe proof settle expect goals control focus objects view speed moment captions parts aspect pane traffic editor compare moves rival notes explanation'
/** The keys that 0.2.0 rejects. A lesson with one of them was written for checks that repeat. */
const repeatingKeys =
  'revision host exams weight docs alternatives predict observe proof view speed traffic editor compare moves'.split(
    ' ',
  )

/** Throws a {@link LessonError} that names the file and the cause. */
export function readLesson(id: string, files: LessonFiles, seed: number): Lesson {
  const bytes = files.get('index.json')
  if (!bytes) throw new LessonError('index.json', 'the file is missing')
  const index = new JsonField('index.json', parseJson('index.json', decodeText('index.json', bytes)))
  const ours = index.get('wheelhouse').only(...lessonKeys.split(' '))
  const backend = index
    .get('backend')
    .get('imageid')
    .optional((field) => field.string())
  const kubernetesVersion = ours.get('kubernetesVersion').optional((field) => {
    // A JSON number would turn 1.40 into 1.4.
    field.string()
    return field.choice(presetMinors)
  })
  const cluster = {
    ...withCpus(readCluster(ours, backend), ours.get('cpus')),
    ...(kubernetesVersion && { kubernetesVersion }),
  }
  const variables = readVariables(ours.get('variables'), seed, kubernetesVersion ?? simulatedVersion)
  const reader = new LessonReader(files, variables, cluster)
  const details = index.get('details')
  const steps = details.get('steps').items()
  if (steps.length > lessonLimits.steps) details.get('steps').fail(`has more than ${lessonLimits.steps} steps`)
  const additions = ours.get('steps').items()
  if (additions.length > steps.length) ours.get('steps').fail('has more entries than details.steps')
  const readName = stepNameReader()
  const page = (type: LessonPage['type'], field: JsonField, addition: JsonField): LessonPage[] =>
    field.isPresent
      ? [
          {
            ...readPage(reader, type, field, addition, ours.isPresent),
            name: readName(type, field.get('title'), addition.get('name')),
            ...((readFlag(addition.get('settle')) ?? readFlag(ours.get('settle'))) && { settles: true as const }),
            ...addition
              .get('control')
              .optional((one) =>
                field.get('verify').isPresent
                  ? { control: readControl(reader, one) }
                  : one.fail('needs a step with a verify script'),
              ),
            captions: readCaptions(ours.get('captions'), addition.get('captions')),
            parts: readParts(ours.get('parts'), addition.get('parts')),
            ...(addition.get('aspect').isPresent && { aspect: addition.get('aspect').choice(aspects) }),
          },
        ]
      : []
  const none = new JsonField('index.json', undefined)
  const pages = [
    ...page('intro', details.get('intro'), ours.get('intro')),
    ...steps.flatMap((step, at) => page('step', step, additions[at] ?? none)),
    ...page('finish', details.get('finish'), ours.get('finish')),
  ]
  const title = reader.translated(index.get('title'), ours.get('title')) ?? index.get('title').fail('is missing')
  const description = reader.translated(index.get('description'), ours.get('description')) ?? { en: '' }
  // A scenario without text is a playground.
  if (pages.length === 0)
    pages.push({ ...readPage(reader, 'intro', none, none, false), text: { ...description, directory: '' } })
  if (pages[0]?.comparison) ours.fail('has "compare" on the first page, which has no earlier page to compare with')
  if (cluster.user && pages.some(({ file }) => file))
    ours.get('user').fail("cannot be combined with editor, whose file is in root's home directory")
  if (pages.some(({ moves }) => moves) && !pages.every(({ moves, verify }) => moves && verify))
    ours.fail('has "moves", so every page needs moves and a verify script')
  const task = readTaskKeys(ours)
  const { domain } = task
  if (domain && pages.filter(({ verify }) => verify).length !== 1)
    ours.get('domain').fail('makes the lesson an exam task, which needs exactly one step with a verify script')
  return {
    id,
    seed,
    title,
    description,
    minutes: ours.get('minutes').optional((field) => field.integer(1, 600)),
    revision: ours.get('revision').optional((field) => field.integer(1, 1_000_000)) ?? 1,
    introduces: ours.get('introduces').optional((list) => list.items().map((term) => term.string())),
    puzzle: ours.get('puzzle').optional((field) => ({ lesson: field.only('lesson').get('lesson').string() })),
    isNative: ours.isPresent,
    repeatsChecks: [ours, ours.get('intro'), ...additions, ours.get('finish')].some((field) =>
      repeatingKeys.some((key) => field.get(key).isPresent),
    ),
    isTroubleshooting: readFlag(ours.get('troubleshooting')) ?? domain === 'troubleshooting',
    ...task,
    allowedEffects: ours
      .get('allowedEffects')
      .optional((list) => list.items().map((one) => readAllowedEffect(reader, one))),
    cluster,
    replacedBackend:
      cluster.isKillercoda && !/^kubernetes(-kubeadm|-cluster|$|:)/.test(backend ?? '') ? backend : undefined,
    variables: variables.values,
    assets: [...descriptionScripts(files), ...readAssets(details.get('assets'), files, cluster)],
    pages,
  }
}

function withCpus(cluster: LessonCluster, field: JsonField): LessonCluster {
  if (!field.isPresent) return cluster
  const cpus = field.items().map((one) => one.integer(1, 64))
  return cpus.length === cluster.workers ? { ...cluster, cpus } : field.fail('must list one number for each worker')
}

function readCluster(ours: JsonField, backend: string | undefined): LessonCluster {
  const preset = ours.get('topology').optional((field) => {
    const name = field.string()
    return topologyKind(name) ?? field.fail(`names the unknown topology "${name}"`)
  })
  const workers = ours.get('workers').optional((field) => field.integer(0, 20))
  const needsSsh = ours.get('host').isPresent
  if (needsSsh && ours.get('login').isPresent) ours.get('host').fail('cannot be combined with login')
  const machine = ours.get(needsSsh ? 'host' : 'login')
  const login = machine.optional((field) => field.string())
  const hasWorker = /2nodes|^kubernetes-cluster/.test(backend ?? '')
  const cluster: LessonCluster =
    preset === undefined && backend !== undefined
      ? { preset: 'single', workers: workers ?? Number(hasWorker), isKillercoda: true, login: login ?? 'controlplane' }
      : { preset: preset ?? 'single', workers: workers ?? (isLocalTool(preset) ? 0 : 2), isKillercoda: false, login }
  const names = lessonTopology(cluster).machines.map(({ name }) => name)
  if (login !== undefined) machine.choice(names.filter((name) => name !== 'laptop'))
  const user = ours.get('user').optional((field) => {
    if (!needsSsh) field.fail('needs the key host')
    const name = field.string()
    return /^(?!root$)[a-z][a-z0-9-]{0,31}$/.test(name) ? name : field.fail('must be a lowercase name other than root')
  })
  return needsSsh ? { ...cluster, needsSsh, ...(user && { user }) } : cluster
}

function readPage(
  reader: LessonReader,
  type: LessonPage['type'],
  field: JsonField,
  ours: JsonField,
  isNative: boolean,
): LessonPage {
  ours.only(...pageKeys.split(' '))
  const file = (key: string) => field.get(key).optional((one) => reader.file(one))
  const script = (key: string) => ours.get(key).optional((one) => reader.script(one))
  const markdown = (key: string) => ours.get(key).optional((one) => reader.text(one))
  const text = field.get('text').optional((one) => reader.textFile(one)) ?? { en: '', directory: '' }
  const commands = commandsIn(text.en)
  const view = ours.get('view').optional((one) => readView(reader, one))
  const editor = ours.get('editor').optional((one) => readFile(reader, one))
  const attempt = (one: JsonField): LessonScript => {
    const read = reader.script(one)
    if (!editor || !isProgram(editor.name)) return read
    return { ...read, text: read.text.replace(/^# deploy$/gm, () => applyCommand(editor)) }
  }
  return {
    type,
    title: reader.translated(field.get('title'), ours.get('title')),
    text,
    // Katacoda calls them courseData and code.
    setUp: [file('courseData'), file('background')].filter((one) => one !== undefined),
    earlierSetUps: ours.get('earlierBackground').optional((list) => {
      const { name } = file('background') ?? list.fail('needs a page with a background script')
      return list.oneOrMore().map((one) => [file('courseData') ?? [], { ...reader.file(one), name }].flat())
    }),
    fault: script('fault'),
    foreground: (file('foreground') ?? file('code'))?.text,
    verify: file('verify'),
    commands,
    solution:
      ours.get('solution').optional(attempt)?.text ??
      solutionIn(text.en) ??
      (isNative ? (commands ?? (editor && applyCommand(editor))) : undefined),
    alternatives: ours.get('alternatives').oneOrMore().map(attempt),
    wrong: ours.get('wrong').oneOrMore().map(attempt),
    // A hint inside a section for another value of a variable is empty.
    hints: ours
      .get('hints')
      .oneOrMore()
      .map((one) => reader.text(one))
      .filter(({ en }) => en.trim() !== ''),
    quizzes: ours
      .get('quiz')
      .oneOrMore()
      .map((one) => readQuiz(reader, one)),
    focus: ours
      .get('focus')
      .oneOrMore()
      .map((one) => reader.label(one).en),
    view,
    objects: ours.get('objects').optional((list) => list.oneOrMore().map((one) => readShownObject(reader, one))),
    prediction: ours.get('predict').optional((one) => readPrediction(reader, one)),
    traffic: ours.get('traffic').optional((list) => list.oneOrMore().map((one) => readTraffic(reader, one))),
    speed: ours.get('speed').optional(readSpeed),
    moment: ours.get('moment').optional((one) => readMoment(reader, one)),
    file: editor,
    pane: ours.get('pane').optional((one) => readPane(one, view, editor !== undefined)),
    comparison: ours.get('compare').optional((one) => readComparison(reader, one, view)),
    ...readRound(reader, ours),
    proof: script('proof'),
    observation: ours
      .get('observe')
      .optional((one) => readObservation(reader, one, ours.get('predict').get('choices').items().length)),
    expectation: ours.get('expect').optional(readExpectation),
    goals: ours.get('goals').optional((list) => list.items().map((one) => readGoal(reader, one))),
    notes: markdown('notes'),
    explanation: markdown('explanation'),
  }
}

function readView(reader: LessonReader, field: JsonField): string {
  const name = reader.string(field)
  return parseViewName(name) ? name : field.fail(unknownViewMessage(name))
}
