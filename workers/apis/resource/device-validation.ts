// Device validation shared by claims and slices: attribute names, taints, tolerations and uniqueness. Like
// pkg/apis/resource/validation.
import {
  duplicate,
  type FieldError,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
} from '../../apimachinery/field-error.ts'
import {
  dns1123LabelErrors,
  labelValueErrors,
  qualifiedNameErrors,
  regexError,
} from '../../apimachinery/name-validation.ts'
import { validateDriverName } from '../core/persistent-volume/sources.ts'
import type { DeviceTaint, DeviceToleration } from './types.ts'

/** An attribute or capacity name: `name` or `domain/name`. */
export function validateQualifiedName(name: string, path: string): FieldError[] {
  const [domain = '', id, ...more] = name.split('/')
  if (more.length > 0) return [invalid(path, name, 'must not contain more than one slash')]
  if (id === undefined) return validateIdentifier(domain, path)
  return [
    ...(domain === '' ? [invalid(path, '', 'the domain must not be empty')] : validateDriverName(domain, path)),
    ...(id === '' ? [invalid(path, '', 'the name must not be empty')] : validateIdentifier(id, path)),
  ]
}

/** A constraint can span drivers, so its attribute needs a domain. */
export function validateFullyQualifiedName(name: string, path: string): FieldError[] {
  const errors = validateQualifiedName(name, path)
  const detail = 'a fully qualified name must be a domain and a name separated by a slash'
  return name.includes('/') ? errors : [...errors, invalid(path, name, detail)]
}

const longestIdentifier = 32
const identifier = '[A-Za-z_][A-Za-z0-9_]*'

function validateIdentifier(id: string, path: string): FieldError[] {
  const errors = id.length > longestIdentifier ? [tooLong(path, longestIdentifier)] : []
  if (/^[A-Za-z_]\w*$/.test(id)) return errors
  const detail =
    "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'"
  return [...errors, invalid(path, id, regexError(detail, identifier, 'my_name', 'MY_NAME', 'MyName'))]
}

/** Requires at most `most` items, each valid and unique. */
export function validateSet<T>(
  items: readonly T[],
  most: number,
  validate: (item: T, path: string) => readonly FieldError[],
  keyOf: (item: T) => string,
  path: string,
): FieldError[] {
  if (items.length > most) return [tooMany(path, items.length, most)]
  const keys = items.map(keyOf)
  return [
    ...items.flatMap((item, i) => validate(item, `${path}[${i}]`)),
    ...keys.flatMap((key, i) => (keys.indexOf(key) < i ? [duplicate(`${path}[${i}]`, key)] : [])),
  ]
}

export function validateLabel(name: string, path: string): FieldError[] {
  return dns1123LabelErrors(name).map((text) => invalid(path, name, text))
}

const effects = ['NoExecute', 'NoSchedule', 'None']
const operators = ['Equal', 'Exists']

export function validateTaint({ key, value = '', effect }: DeviceTaint, path: string): FieldError[] {
  return [
    ...qualifiedNameErrors(key).map((text) => invalid(`${path}.key`, key, text)),
    ...labelValueErrors(value).map((text) => invalid(`${path}.value`, value, text)),
    ...(effect ? validateEffect(effect, path) : [required(`${path}.effect`)]),
  ]
}

export function validateToleration(toleration: DeviceToleration, path: string): FieldError[] {
  const { key, operator, value = '', effect } = toleration
  const errors = key ? qualifiedNameErrors(key).map((text) => invalid(`${path}.key`, key, text)) : []
  if (!operator) errors.push(required(`${path}.operator`))
  else if (!operators.includes(operator)) errors.push(notSupported(`${path}.operator`, operator, operators))
  else if (operator === 'Equal') {
    errors.push(...labelValueErrors(value).map((text) => invalid(`${path}.value`, value, text)))
  } else if (value !== '') errors.push(invalid(`${path}.value`, value, 'must be empty for operator `Exists`'))
  return effect ? [...errors, ...validateEffect(effect, path)] : errors
}

function validateEffect(effect: string, path: string): FieldError[] {
  return effects.includes(effect) ? [] : [notSupported(`${path}.effect`, effect, effects)]
}
