// The structured keys of a page: questions, traffic, the editor's file and the comparison.

import type { TrafficFault } from '../../workers/contract/fault.ts'
import type {
  Expectation,
  GoalField,
  LessonFile,
  LessonPage,
  Quiz,
  StepControl,
} from '../../workers/contract/lesson.ts'
import { loadShapes, maxCpuMs, maxPerSecond, minCpuMs } from '../recording/load.ts'
import { kustomizationFile } from './editor-file.ts'
import { isProgram } from './file-language.ts'
import type { JsonField } from './json-field.ts'
import { baseName } from './lesson-files.ts'
import type { LessonReader } from './lesson-reader.ts'
import { groupReference } from './observation.ts'
import { valueVariable } from './step-control.ts'

const plainName = /^\w[\w.-]*$/

export function readQuiz(reader: LessonReader, field: JsonField): Quiz {
  field.only('question', 'choices', 'answer', 'explanation')
  const items = field.get('choices').items()
  if (items.length < 2) field.get('choices').fail('must list at least two choices')
  const choices = items.map((choice) => reader.label(choice, 'reply'))
  const replies = items.map((choice) =>
    typeof choice.value === 'string' ? undefined : choice.get('reply').optional((one) => reader.text(one)),
  )
  const answers = field
    .get('answer')
    .oneOrMore()
    .map((answer) => answer.integer(0, choices.length - 1))
  if (answers.length === 0) field.get('answer').fail('is missing')
  const explanation = field.get('explanation').optional((one) => reader.text(one))
  return { question: reader.text(field.get('question')), choices, replies, answers, explanation }
}

export function readPrediction(reader: LessonReader, field: JsonField): Quiz {
  const quiz = readQuiz(reader, field)
  return quiz.answers.length === 1 ? quiz : field.get('answer').fail('must be one index, because one thing happens')
}

/** `service/shop`, or an object with a `target`. */
export function readTraffic(reader: LessonReader, field: JsonField): TrafficFault {
  const isShort = typeof field.value === 'string'
  if (!isShort)
    field.only(
      'target',
      'namespace',
      'perSecond',
      'shape',
      'cpuMs',
      'costs',
      'port',
      'host',
      'path',
      'service',
      'everyRoute',
    )
  const option = <T>(key: string, read: (one: JsonField) => T): T | undefined =>
    isShort ? undefined : field.get(key).optional(read)
  const matching = (pattern: RegExp, expected: string) => (one: JsonField) => {
    const text = reader.string(one)
    return pattern.test(text) ? text : one.fail(`must be ${expected}`)
  }
  const readTarget = matching(
    /^(service|ingress|gateway)\/[a-z0-9.-]{1,253}$/,
    'service/NAME, ingress/NAME or gateway/NAME',
  )
  const namespace = option('namespace', matching(/^[a-z0-9-]{1,63}$/, 'the name of a namespace')) ?? 'default'
  const port = option('port', (one) => one.integer(1, 65_535))
  const host = option('host', matching(/^\S{1,253}$/, 'a host name'))
  const path = option('path', matching(/^\/\S{0,1999}$/, 'a path that starts with /'))
  const service = option('service', matching(/^[a-z0-9-]{1,63}$/, 'the name of a Service'))
  const everyRoute = option('everyRoute', readFlag)
  const shape = option('shape', (one) => one.choice(loadShapes))
  const readCost = (one: JsonField): number =>
    typeof one.value === 'number' && one.value >= minCpuMs && one.value <= maxCpuMs
      ? one.value
      : one.fail(`must be a number from ${minCpuMs} to ${maxCpuMs}`)
  const cpuMs = option('cpuMs', readCost)
  const costs = option('costs', (one) => Object.fromEntries(one.keys().map((key) => [key, readCost(one.get(key))])))
  if (costs && !shape && !cpuMs) field.get('costs').fail('needs a shape')
  return {
    type: 'traffic',
    target: readTarget(isShort ? field : field.get('target')).replace('/', `/${namespace}/`),
    perSecond: option('perSecond', (one) => one.integer(1, maxPerSecond)) ?? 10,
    ...(shape && { shape }),
    ...(cpuMs && { cpuMs }),
    ...(costs && { costs }),
    ...(port && { port }),
    ...(host && { host }),
    ...(path && { path }),
    ...(service && { service }),
    ...(everyRoute && { everyRoute }),
  }
}

export function readFile(reader: LessonReader, field: JsonField): LessonFile {
  field.only('file', 'directory', 'mark', 'solution', 'deploy')
  const { name: path, text } = reader.file(field.get('file'))
  const name = baseName(path)
  if (!plainName.test(name)) field.get('file').fail('must have a name of letters, digits, dots and hyphens')
  const directory = field.get('directory').optional((one) => {
    if (name !== kustomizationFile) one.fail(`needs a file named ${kustomizationFile}`)
    return plainName.test(one.string()) ? one.string() : one.fail('must be a name of letters, digits, dots and hyphens')
  })
  const solution = field.get('solution').optional((one) => reader.file(one).text)
  const marks = field
    .get('mark')
    .oneOrMore()
    .map((one) => {
      const mark = reader.string(one)
      return text.includes(mark) || solution?.includes(mark) ? mark : one.fail(`matches no line of ${path}`)
    })
  const deploy = field
    .get('deploy')
    .optional((one) =>
      isProgram(name) ? reader.script(one).text.trim() : one.fail('needs a JavaScript file or a Dockerfile'),
    )
  return { name: directory ? `${directory}/${name}` : name, text, marks, solution, ...(deploy && { deploy }) }
}

export function readComparison(
  reader: LessonReader,
  field: JsonField,
  view: string | undefined,
): LessonPage['comparison'] {
  const [before, after, extra] = field.items().map((one) => reader.label(one))
  if (!before || !after || extra) return field.fail('must list two labels: the previous step, and this one')
  return view && view !== 'diagram' ? [before, after] : field.fail('needs a view other than the diagram')
}

export function readSpeed(field: JsonField): LessonPage['speed'] {
  if (field.value === 'auto') return 'story'
  const { value } = field
  return typeof value === 'number' && value >= 0.1 && value <= 30
    ? value
    : field.fail('must be "auto" or a number from 0.1 to 30')
}

export function readGoal(reader: LessonReader, field: JsonField): GoalField {
  field.only('goal', 'object', 'namespace', 'field', 'expected')
  const object = reader.string(field.get('object'))
  if (!/^[A-Z]\w*\/[^\s/]+$/.test(object))
    field.get('object').fail('must be a kind and a name, such as Deployment/shop')
  const path = reader.string(field.get('field'))
  if (!/^\.?[\w-]+(\.[\w-]+|\[\d+\])*$/.test(path))
    field.get('field').fail('must be a path, such as spec.containers[0].image')
  return {
    goal: reader.string(field.get('goal')),
    object,
    namespace: field.get('namespace').optional((one) => reader.string(one)) ?? 'default',
    path: path.match(/[\w-]+/g) ?? [],
    expected: reader.label(field.get('expected')),
  }
}

export function readExpectation(field: JsonField): Expectation {
  field.only('problems', 'seconds')
  return {
    problems: field
      .get('problems')
      .oneOrMore()
      .map((one) => one.string()),
    waitMs: field.get('seconds').optional((one) => 1000 * one.integer(1, 3600)),
  }
}

/** The actions of src/actions/table that take one gesture and no panel. */
export const moveNames: readonly string[] =
  'bind duplicate delete fewer more select cordon drain reboot power stop'.split(' ')

export function readRound(reader: LessonReader, page: JsonField): Pick<LessonPage, 'moves' | 'rival'> {
  const moves = page
    .get('moves')
    .oneOrMore()
    .map((one) => one.choice(moveNames))
  const rival = page.get('rival').optional((field) => ({
    label: reader.label(field.only('label', 'script', 'takeOver', 'sameTask').get('label')),
    script: reader.script(field.get('script')).text,
    takeOver: field.get('takeOver').optional((one) => reader.label(one)),
    ...(readFlag(field.get('sameTask')) && { hasSameTask: true as const }),
  }))
  if (moves.length === 0) return rival ? page.get('rival').fail('needs the key moves') : {}
  return { moves, ...(rival && { rival }) }
}

export function readControl(reader: LessonReader, field: JsonField): StepControl {
  const replacesSolution = field.get('replay').value !== undefined
  const key = replacesSolution ? 'replay' : 'run'
  const run = field.get(key)
  const commands = run.oneOrMore().map((one) => reader.string(one).trim())
  const result = field.get('result').optional((one) => readControlResult(reader, one))
  const shared = {
    label: reader.label(field.get('label')),
    commands,
    ...(replacesSolution && { replacesSolution }),
    ...(result && { result }),
  }
  if (!replacesSolution && commands.some((command) => command.includes('\n')))
    run.fail('must have one line for each command')
  if (commands.length === 2) {
    const initial = field.only('label', key, 'result', 'value').get('value').integer(0, 1)
    return { type: 'switch', ...shared, min: 0, max: 1, step: 1, initial }
  }
  if (commands.length !== 1 || !commands[0]?.match(valueVariable))
    run.fail('must be a command with $VALUE, or the two commands that turn a switch on and off')
  field.only('label', key, 'result', 'value', 'min', 'max', 'step')
  const min = field.get('min').integer(0, 1_000_000)
  const max = field.get('max').integer(min + 1, 1_000_000)
  const step = field.get('step').optional((one) => one.integer(1, max - min)) ?? 1
  return { type: 'stepper', ...shared, min, max, step, initial: field.get('value').integer(min, max) }
}

function readControlResult(reader: LessonReader, field: JsonField): StepControl['result'] {
  field.only('after', 'facts', 'says')
  const text = reader.label(field.get('says'))
  const quoted = [...`${text.en} ${text.ko}`.matchAll(groupReference)].map(([, name = '']) => name)
  const names = [...new Set(quoted)].filter((name) => name !== 'value')
  const facts = field.get('facts').only(...names)
  return {
    afterMs: 1000 * (field.get('after').optional((one) => one.integer(0, 600)) ?? 0),
    facts: Object.fromEntries(names.map((name) => [name, reader.string(facts.get(name))])),
    text,
  }
}

export function readFlag(field: JsonField): boolean | undefined {
  return field.optional(({ value }) => (typeof value === 'boolean' ? value : field.fail('must be true or false')))
}
