// The names of views, as written in `?view=`, the widget's `view` list, a lesson step and `wheelhouse.show()`.
import type { ViewName, ViewType } from '../../workers/contract/view-models/view-result.ts'

/** What follows the colon in each name; '' for a view without a subject. One in brackets is optional. */
const subjects: Readonly<Record<ViewType, string>> = {
  diagram: '',
  app: '[NAMESPACE]',
  sequence: '',
  path: '',
  workload: 'NAME',
  service: 'NAME',
  storage: 'CLAIM',
  pod: 'NAME',
  node: 'NAME',
  apiserver: '',
  etcd: '',
  scheduler: 'POD',
  apply: 'KIND/NAME',
  image: 'REPOSITORY',
  ships: '',
  charts: 'NAME',
}

const objectName = /^([a-z0-9][a-z0-9.-]{0,62}\/)?[a-z0-9][a-z0-9.:-]{0,252}$/
const kindAndName = /^[a-z][a-z0-9.]{0,252}\/([a-z0-9][a-z0-9.-]{0,62}\/)?[a-z0-9][a-z0-9.:-]{0,252}$/i
const patterns: Readonly<Record<string, RegExp>> = {
  '': /^$/,
  '[NAMESPACE]': /^([a-z0-9][a-z0-9-]{0,62})?$/,
  'KIND/NAME': kindAndName,
  REPOSITORY: /^([a-z0-9.-]+:\d+\/)?[a-z0-9][a-z0-9._/-]{0,252}$/,
}

export const viewSyntax: readonly string[] = Object.entries(subjects).map(([type, subject]) =>
  subject ? `${type}:${subject}`.replace(':[', '[:') : type,
)

/** Undefined if `text` is not the name of a view. A subject may start with its namespace: `workload:shop/cart`. */
export function parseViewName(text: string): ViewName | undefined {
  const [, type = '', subject = ''] = /^([a-z]+)(?::(.+))?$/.exec(text) ?? []
  if (!Object.hasOwn(subjects, type)) return undefined
  const expected = subjects[type as ViewType]
  return (patterns[expected] ?? objectName).test(subject) ? { type: type as ViewType, subject } : undefined
}

export function unknownViewMessage(text: string): string {
  return `unknown view "${text}". Views: ${viewSyntax.join(', ')}`
}
