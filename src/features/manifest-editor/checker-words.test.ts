import { expect, it } from 'vitest'
import { editorChecksText } from '../../i18n/bundled/editor-checks.ts'
import { inWords } from './checker-words.ts'

const checks = editorChecksText.en
const say = (message: string, line = '') => inWords(message, line, checks)

it('says in plain words what the checker found', () => {
  expect(say('Incorrect type. Expected "integer".')).toBe('This must be an integer.')
  expect(say('Incorrect type. Expected one of integer, string.')).toMatch(/^This must be/)
  expect(say('Property resourcs is not allowed.')).toBe('Unknown field resourcs.')
  expect(say('Missing property "apiVersion".')).toBe('Missing required field apiVersion.')
  expect(say('Value is not accepted. Valid values: "Always", "Never".', '  imagePullPolicy: Maybe')).toBe(
    'This must be one of: Always, Never.',
  )
})

it('names the kinds of this cluster when one is not among them', () => {
  expect(say('Value is not accepted. Valid values: "Pod", "Service".', 'kind: StatefulSet')).toBe(
    'Unknown kind. This cluster supports: Pod, Service.',
  )
  expect(say('Value is not accepted. Valid values: "apps/v1".', 'apiVersion: v1')).toBe(
    'This kind requires apiVersion apps/v1.',
  )
})

it('leaves alone what it does not know', () => {
  expect(say('Something new')).toBe('Something new')
})
