// Memory limits that the simulation's programs fit into, and real ones do not.
import { integerValue } from '#workers/apimachinery/quantity.ts'
import { because } from '../causes/table.ts'
import { subjectName } from '../container-subject.ts'
import { type Defined, type Remark, variablesOf, wordsOf } from '../settings/containers-of-apps.ts'
import { hasStarted } from './guessed-containers.ts'

const mebibyte = 2 ** 20
/** Docker's minimum, which it chose because runc needs about that much. */
const runtimeMi = 6
const field = 'resources.limits.memory'

function limitOf({ container }: Defined): { limit: string; limitMi: number } {
  const limit = `${container.resources?.limits?.['memory'] ?? ''}`
  return { limit, limitMi: (integerValue(limit || undefined) || Number.POSITIVE_INFINITY) / mebibyte }
}

export function* runtimeMemoryNotes(defined: Defined): Iterable<Remark> {
  const { limit, limitMi } = limitOf(defined)
  if (limitMi < runtimeMi && hasStarted(defined) && !defined.survey.troubled.has(defined.app))
    yield {
      ...because('low-memory-limit', { container: subjectName(defined), limit, source: 'runc', neededMi: runtimeMi }),
      field,
    }
}

export function* memoryNotes(defined: Defined): Iterable<Remark> {
  const { limit, limitMi } = limitOf(defined)
  const settings = [...wordsOf(defined), ...(variablesOf(defined)?.values() ?? [])].join(' ')
  const container = subjectName(defined)
  const [initial, maximum] = [heapOf(settings, '-Xms'), heapOf(settings, '-Xmx')]
  if (initial.sizeMi >= limitMi)
    yield {
      ...because('low-memory-limit', { container, limit, source: initial.flag, neededMi: initial.sizeMi }),
      field,
    }
  else if (maximum.sizeMi > limitMi)
    yield { ...because('heap-above-limit', { container, limit, flag: maximum.flag }), field }
}

function heapOf(settings: string, option: '-Xms' | '-Xmx'): { flag: string; sizeMi: number } {
  const [flag = '', size = '0', unit = ''] = new RegExp(`${option}(\\d+)([mMgG])`).exec(settings) ?? []
  return { flag, sizeMi: Number(size) * (/g/i.test(unit) ? 1024 : 1) }
}
