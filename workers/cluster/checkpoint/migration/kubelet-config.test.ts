import { expect, it } from 'vitest'
import { migrateKubeletConfig } from './kubelet-config.ts'

const head = 'kind: KubeletConfiguration\n# mine\nmaxPods: 50\n'

it('turns invalid values that used to be ignored into comments', () => {
  expect(migrateKubeletConfig(`${head}cpuManagerPolicy: static\nfeatureGates:\n  NoSuchGate: true\n`)).toBe(
    `${head}# Not supported in this simulation:\n# cpuManagerPolicy: static\n# featureGates:\n#   NoSuchGate: true\n`,
  )
})

it.each([
  head,
  `${head}cpuManagerPolicy: none\n`,
  `${head}shutdownGracePeriod: 30s\nshutdownGracePeriodCriticalPods: 10s\n`,
  `${head}cpuManagerPolicy: static\nkubeReserved: {cpu: 100m}\n`,
  `${head}imageGCHighThresholdPercent: 70\nimageGCLowThresholdPercent: 50\n`,
  `${head}broken: [\n`,
  'kind: Pod\n# KubeletConfiguration\nport: 1\n',
])('leaves %j as it is', (text) => {
  expect(migrateKubeletConfig(text)).toBe(text)
})
