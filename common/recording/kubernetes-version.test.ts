import { expect, it } from 'vitest'
import { simulatedVersion } from './kubernetes-version.ts'
import { readRecording } from './read-recording.ts'
import { topologyKinds, topologyOf } from './topologies.ts'

function versionRead(kubernetesVersion: unknown): string | undefined {
  const topology = { ...topologyOf(1), kubernetesVersion }
  return readRecording({ version: 2, seed: 1, topology, inputs: [], untilMs: 0 }).topology.kubernetesVersion
}

it.each(topologyKinds)('the topology %s records the default version', (kind) => {
  expect(topologyOf(1, kind).kubernetesVersion).toBe(simulatedVersion)
})

it('reads a missing version as 1.36, and every version that a release has saved as itself', () => {
  const released = ['1.33', '1.34', '1.35', '1.36', '1.37']
  expect([undefined, ...released].map(versionRead)).toEqual(['1.36', ...released])
})

it.each(['1.99', 1.36, null])('rejects the version %j', (version) => {
  expect(() => versionRead(version)).toThrow('topology.kubernetesVersion')
})
