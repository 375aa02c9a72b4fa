// The step `# load: spike 100 service/shop`, whose shape and target are optional.
import type { TrafficFault } from '../../workers/contract/fault.ts'
import { loadShapes, maxPerSecond } from '../recording/load.ts'
import { parseTrafficTarget } from './script-syntax.ts'

export const loadLine = /^\s*# ?load:/
export const loadSyntax = `# load: [${loadShapes.join('|')}] 0…${maxPerSecond} [service/NAME]`

/** `traffic` is the figure's attribute, or ''. */
export function parseLoad(line: string, traffic: string): TrafficFault | 'invalid' | 'no-target' {
  const [, name = 'steady', rate, written = traffic] =
    /^(?:([a-z]+) +)?(\d+)(?: +(\S+))?$/.exec(line.replace(loadLine, '').trim()) ?? []
  const [shape, perSecond, target] = [loadShapes.find((one) => one === name), Number(rate), parseTrafficTarget(written)]
  if (!shape || !(perSecond <= maxPerSecond) || (written && !target)) return 'invalid'
  return target ? { type: 'traffic', target, perSecond, shape } : 'no-target'
}
