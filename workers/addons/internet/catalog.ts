// Every URL of the simulated internet. To add some, write a file in sites/ and list it here. The first match is served.
import type { Download } from './download.ts'
import { everydaySites } from './sites/everyday.ts'
import { helmSites } from './sites/helm.ts'
import { networkSites } from './sites/network.ts'
import { operatorSites } from './sites/operators.ts'
import { runtimeSites } from './sites/runtimes.ts'

export const catalog: readonly Download[] = [
  // One line per file.
  ...everydaySites,
  ...helmSites,
  ...operatorSites,
  ...networkSites,
  ...runtimeSites,
]
