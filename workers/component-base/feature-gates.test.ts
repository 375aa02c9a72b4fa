import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { simulatedMinor } from '../../common/recording/kubernetes-version.ts'
import { featureGateError, featureGateMetrics, skippedGates } from './feature-gates.ts'
import { gateSupport } from './gate-support.ts'
import upstream from './upstream-gates.json' with { type: 'json' }

it('marks each gate that the simulated release turns on, once', () => {
  expect(upstream.minor, 'run scripts/gen-feature-gates.ts').toBe(simulatedMinor)
  const on = Object.entries(upstream.groups).flatMap(([group, names]) =>
    group.endsWith(' on') ? names.split(' ') : [],
  )
  expect(Object.values(gateSupport).flat().sort()).toEqual(on.sort())
})

it('declares exactly the unsupported gates in the manual', () => {
  const [, section = ''] = readFileSync('docs/fields.md', 'utf8').split('## Feature gates')
  expect(section.match(/(?<=`)[A-Z]\w+(?=`)/g)?.sort()).toEqual([...gateSupport.unsupported].sort())
})

it.each([
  ['MutablePodResourcesForSuspendedJobs', true, 0],
  ['StrictIPCIDRValidation', false, 1],
  ['HPAScaleToZero', true, 0],
  ['StatefulSetRecreateStrategy', false, 0],
  ['SidecarContainers', true, 1],
  ['ImageMaximumGCAge', true, 1],
  ['InTreePluginPortworxUnregister', true, 1],
])('accepts %s=%s with %i reports', (name, value, count) => {
  expect(featureGateError([[name, value]])).toBeUndefined()
  expect(skippedGates([[name, value]])).toHaveLength(count)
})

it('reports the stages of the simulated release', () => {
  expect(featureGateMetrics()).toContain('{name="InPlacePodVerticalScaling",stage=""} 1')
  expect(featureGateMetrics()).toContain('{name="MaxUnavailableStatefulSet",stage="BETA"} 1')
  expect(featureGateMetrics()).toContain('{name="StatefulSetRecreateStrategy",stage="ALPHA"} 0')
})
