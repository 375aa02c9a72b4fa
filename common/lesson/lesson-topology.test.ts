import { strToU8 } from 'fflate'
import { expect, it } from 'vitest'
import { simulatedVersion } from '../recording/kubernetes-version.ts'
import { lessonRecording } from './lesson-topology.ts'
import { readLesson } from './read-lesson.ts'

function versionOf(kubernetesVersion: unknown): string | undefined {
  const index = { title: 'A', details: { steps: [{ text: 'step.md' }] }, wheelhouse: { kubernetesVersion } }
  const files = new Map([
    ['index.json', strToU8(JSON.stringify(index))],
    ['step.md', strToU8('Text')],
  ])
  return lessonRecording(readLesson('a', files, 1)).topology.kubernetesVersion
}

it('starts a lesson at the version that it pins, or else at the default', () => {
  expect(['1.34', undefined].map(versionOf)).toEqual(['1.34', simulatedVersion])
})

it.each([
  [{ kubernetesVersion: '1.34' }, '1.34'],
  [{}, simulatedVersion],
  [{ variables: { KUBERNETES_VERSION: ['own'] } }, 'own'],
])('fills in KUBERNETES_VERSION for %j', (wheelhouse, version) => {
  const index = { title: 'A', details: { steps: [{ text: 'step.md', verify: 'check.sh' }] }, wheelhouse }
  const files = new Map([
    ['index.json', strToU8(JSON.stringify(index))],
    ['step.md', strToU8('Text')],
    ['check.sh', strToU8('echo {{KUBERNETES_VERSION}}')],
  ])
  expect(readLesson('a', files, 1).pages[0]?.verify?.text).toBe(`echo ${version}`)
})

it.each([
  ['1.20', /kubernetesVersion.* must be one of .*1\.36/],
  [1.36, /kubernetesVersion.* must be a string/],
])('rejects the version %j', (version, message) => {
  expect(() => versionOf(version)).toThrow(message)
})
