// What the user's load can be.
import type { LoadShape } from '../../workers/contract/fault.ts'

export const maxPerSecond = 300
export const loadShapes: readonly LoadShape[] = ['steady', 'ramp', 'spike', 'wave']
/** Of the CPU time of one request. */
export const minCpuMs = 0.01
export const maxCpuMs = 1000
