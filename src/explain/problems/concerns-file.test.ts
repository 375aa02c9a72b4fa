import { expect, it } from 'vitest'
import type { DocumentResult } from '#workers/contract/documents.ts'
import type { Problem } from '#workers/contract/problems.ts'
import { concernsFile } from './concerns-file.ts'

const job = { kind: 'Job', namespace: 'default', name: 'web' }
const other = { object: { ...job, kind: 'Deployment' }, effects: [], source: { file: 'web.yaml', line: 1 } }

it.each<[string, boolean, Partial<Problem>]>([
  ['another file', false, {}],
  ['another namespace', false, { object: { ...job, namespace: 'test' } }],
  ['its object', true, { object: job }],
  ['its line', true, { source: { file: 'job.yaml', line: 1 } }],
  ['what its object needs', true, { effects: [{ object: job, text: { en: '', ko: '' } }] }],
])('a problem in %s concerns the applied file: %s', (_, expected, fields) => {
  expect(concernsFile({ ...other, ...fields } as Problem, { file: 'job.yaml', results: [job as DocumentResult] })).toBe(
    expected,
  )
})
