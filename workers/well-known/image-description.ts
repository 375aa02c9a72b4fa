// Validates what a user says about an image, in an ImageDescription document or a call of `registerImage`, and turns it into
// the labels that define its stand-in.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import { isObject, type JsonObject, stringAt } from '../apimachinery/json-value.ts'
import { behaviorPrefix, readBehavior } from './stand-in-behavior.ts'

export type DescribedImage = { readonly name: string; readonly labels: Readonly<Record<string, string>> }

/** `field` is a path such as `images[0].ports`. */
export type FieldProblem = { readonly field: string; readonly message: string }

export type ImageDescription = {
  readonly name: string
  /** Empty if there is a problem. */
  readonly images: readonly DescribedImage[]
  readonly problems: readonly FieldProblem[]
}

const apiVersion = 'wheelhouse/v1'
const kind = 'ImageDescription'

const joined = (value: unknown): string => [value].flat().join()
const json = (value: unknown): string => JSON.stringify(value)

/** How the value of each setting is written in its label. */
const encoders: Readonly<Record<string, (value: unknown) => string>> = {
  tags: json,
  ports: joined,
  responses: json,
  startDelay: joined,
  shutdown: joined,
  logs: json,
  requiredEnv: joined,
  memory: joined,
  cpu: joined,
  requestCpu: joined,
  leakPerMinute: joined,
  exitCode: joined,
  exitAfter: joined,
}

export const imageSettings: readonly string[] = Object.keys(encoders)

function labelKey(setting: string): string {
  return behaviorPrefix + setting.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
}

/** The settings from which valid labels were made. */
export function settingsOf(labels: DescribedImage['labels']): JsonObject {
  const behavior = readBehavior(labels)
  if (typeof behavior === 'string') return {}
  const { ports, requiredEnv, exitCode } = behavior
  const parsed: JsonObject = { ports, requiredEnv, exitCode }
  return Object.fromEntries(
    imageSettings.flatMap((setting) => {
      const text = labels[labelKey(setting)]
      if (text === undefined) return []
      return [[setting, parsed[setting] ?? (encoders[setting] === json ? JSON.parse(text) : text)]]
    }),
  )
}

/** The label of one of {@link imageSettings}, or what its value must be. */
export function settingLabel(
  image: string,
  setting: string,
  value: unknown,
): { readonly key: string; readonly text: string } | { readonly expected: string } {
  if (setting === 'tags' && parseImageReference(image) && /:[^/]+$/.test(image))
    return { expected: 'left out if the name has a tag' }
  const key = labelKey(setting)
  const text = encoders[setting]?.(value) ?? ''
  const problem = readBehavior({ [key]: text })
  return typeof problem === 'string' ? { expected: /must be (.*?), not /.exec(problem)?.[1] ?? problem } : { key, text }
}

export function readImageDescription(document: JsonObject): ImageDescription {
  const problems = unknownFields(document, '', ['apiVersion', 'kind', 'metadata', 'images'])
  for (const [field, expected] of Object.entries({ apiVersion, kind }))
    if (document[field] !== expected) problems.push(mismatch(field, expected, document[field]))
  const entries: readonly unknown[] = Array.isArray(document['images']) ? document['images'] : []
  if (entries.length === 0) problems.push(mismatch('images', 'a list of at least one image', document['images']))
  const images = entries.map((entry, index) => readImage(entry, `images[${index}]`, problems))
  for (const [index, { name }] of images.entries())
    if (name !== '' && images.findIndex((other) => other.name === name) < index)
      problems.push({ field: `images[${index}].name`, message: `images[${index}].name repeats "${name}"` })
  const name = stringAt(document, 'metadata', 'name') || (images[0]?.name ?? '')
  return { name, images: problems.length > 0 ? [] : images, problems }
}

function readImage(entry: unknown, at: string, problems: FieldProblem[]): DescribedImage {
  if (!isObject(entry)) {
    problems.push(mismatch(at, 'a mapping with a name', entry))
    return { name: '', labels: {} }
  }
  problems.push(...unknownFields(entry, `${at}.`, ['name', ...imageSettings]))
  const name = stringAt(entry, 'name')
  if (parseImageReference(name)?.digest !== '')
    problems.push(mismatch(`${at}.name`, 'an image name without a digest', entry['name']))
  const labels: Record<string, string> = {}
  for (const setting of imageSettings) {
    const value = entry[setting]
    if (value === undefined || value === null) continue
    // Like a real server, and unlike `registerImage`, it serves only the listed paths: a probe on another one must fail.
    const label = settingLabel(name, setting, setting === 'responses' && isObject(value) ? withNotFound(value) : value)
    if ('key' in label) labels[label.key] = label.text
    else if (setting === 'responses' && isObject(value)) problems.push(...responseProblems(value, `${at}.responses`))
    else problems.push(mismatch(`${at}.${setting}`, label.expected, value))
  }
  return { name, labels }
}

function withNotFound(responses: JsonObject): JsonObject {
  return { '*': { status: 404, body: '404 page not found\n' }, ...responses }
}

/** Finds the path and the field at fault by validating each by itself. */
function responseProblems(responses: JsonObject, at: string): FieldProblem[] {
  const isValid = (path: string, response: unknown) => 'key' in settingLabel('', 'responses', { [path]: response })
  const expected = {
    status: 'a number from 200 to 599',
    body: 'text',
    calls: 'a list of URLs such as http://cart:8080/items, tcp://db:5432 or $(CART_URL)',
  }
  return Object.entries(responses).flatMap(([path, response]): FieldProblem[] => {
    const field = `${at}.${path}`
    if (!isValid(path, 200)) return [{ field, message: `${field} is not a path: it must start with / or be *` }]
    if (isValid(path, response)) return []
    if (!isObject(response)) return [mismatch(field, 'text, a status from 200 to 599 or a mapping', response)]
    const wrong = Object.entries(expected).filter(([key]) => !isValid(path, { [key]: response[key] }))
    return [
      ...unknownFields(response, `${field}.`, Object.keys(expected)),
      ...wrong.map(([key, text]) => mismatch(`${field}.${key}`, text, response[key])),
    ]
  })
}

export function unknownFields(object: JsonObject, prefix: string, supported: readonly string[]): FieldProblem[] {
  return Object.keys(object)
    .filter((key) => !supported.includes(key))
    .map((key) => {
      const advice =
        key === 'calls' ? 'It belongs to a path under responses' : `Supported fields: ${supported.join(', ')}`
      return { field: prefix + key, message: `unknown field "${prefix}${key}". ${advice}` }
    })
}

export function mismatch(field: string, expected: string, value: unknown): FieldProblem {
  const given = value === undefined ? '' : `, not ${JSON.stringify(value).slice(0, 100)}`
  return { field, message: `${field} must be ${expected}${given}` }
}
