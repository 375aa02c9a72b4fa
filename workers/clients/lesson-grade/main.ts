// The program behind the comparing helpers of checks. It reads the output of `kubectl get -o json` from standard input.

import { type Context, tool } from '../../os/tools/context.ts'
import type { Program } from '../../simulation/host.ts'
import { conditionMarker } from '../../well-known/condition-marker.ts'
import { connectionsOf } from './connections.ts'
import { isSameSchedule, normalizeForComparison, normalizeValue } from './equivalence.ts'
import { extraSettings } from './extra-settings.ts'
import { excess, formatPermission, parsePermissions, permissionsOf } from './permissions.ts'
import { findSideEffects } from './side-effects/find-side-effects.ts'
import {
  type ApiObject,
  compare,
  compareWithHistory,
  findOriginal,
  hasOriginalPods,
  isAnyMissing,
  type RecordedObject,
  record,
  restore,
} from './snapshot.ts'

/** `lists` has the objects of each kubectl command. Returns the differences that it found. */
type Comparison = (io: Context, args: readonly string[], lists: readonly (readonly ApiObject[])[]) => readonly string[]

const maxDifferences = 5

function readSnapshot(io: Context, path = ''): readonly RecordedObject[] | undefined {
  const text = io.fs.tryRead(path)
  return text === undefined ? undefined : (JSON.parse(text) as RecordedObject[])
}

function nameOf({ kind, metadata }: ApiObject): string {
  return `${kind} ${metadata.name}`
}

function connections(isWrong: (isAllowed: boolean, isListed: boolean) => boolean): Comparison {
  return (_, [direction, target = '', ...rules], [objects = []]) => {
    if (direction !== 'ingress' && direction !== 'egress') throw new Error(`"${direction}" is not ingress or egress`)
    return connectionsOf(direction === 'ingress' ? 'Ingress' : 'Egress', target, rules, objects)
      .filter(({ isAllowed, isListed }) => isWrong(isAllowed, isListed))
      .map(({ text, isAllowed }) => `${direction} is ${isAllowed ? 'allowed' : 'denied'}: ${text}`)
  }
}

const comparisons: Readonly<Record<string, Comparison>> = {
  snapshot(io, [path = ''], lists) {
    io.fs.writeFile(path, JSON.stringify(lists.flat().map(record)))
    return []
  },
  baseline(io, [path = ''], [objects = []]) {
    // No rule reads these fields, which can be large.
    const brief = objects.map(({ data: _data, binaryData: _binary, spec, ...object }) =>
      object.kind === 'CustomResourceDefinition' ? object : { ...object, spec },
    )
    io.fs.writeFile(path, JSON.stringify(brief))
    return []
  },
  'side-effects'(io, [path = '', ...allowed], [objects = []]) {
    const first = JSON.parse(io.fs.readFile(path)) as ApiObject[]
    for (const { type, target, en, ko } of findSideEffects(first, objects, allowed))
      io.print([`${conditionMarker}side-effect`, type, target.replace(/\s/g, ' '), en, ko].join('\t'))
    return []
  },
  extras(io, _, [nodes = [], objects = []]) {
    for (const object of objects)
      for (const setting of extraSettings(object, nodes)) {
        const [en, ko] = [`has the setting “${setting}”`, `“${setting}” 설정이 있습니다`]
        io.print([`\n${conditionMarker}side-effect`, 'extra', nameOf(object), en, ko].join('\t'))
      }
    return []
  },
  unchanged(io, [path, name = ''], [objects = [], replicaSets = []]) {
    const snapshot = readSnapshot(io, path)
    const isMissing = objects.length === 0 || (snapshot && !name.includes('/') && isAnyMissing(snapshot, objects))
    const changed = objects.filter((object) => {
      const verdict = snapshot ? compare(snapshot, object) : compareWithHistory(object, replicaSets)
      const en = `${nameOf(object)} was restarted, or changed and then changed back`
      const ko = `${nameOf(object)}: 재시작했거나, 변경한 뒤 되돌렸습니다`
      if (verdict === 'detour') io.print(`\n${conditionMarker}detour\t0\t0\t${en}\t${ko}`)
      return verdict === 'changed'
    })
    return [
      ...(isMissing ? [`${name}: an object is missing`] : []),
      ...changed.map((one) => `${nameOf(one)} has changed`),
    ]
  },
  /** Prints the first state of an object and its present one. */
  states(io, [path], [objects]) {
    const object = objects?.[0]
    if (!object) return ['the object is missing']
    const snapshot = readSnapshot(io, path)
    const { state } = record(object)
    io.print(JSON.stringify([snapshot ? findOriginal(snapshot, object)?.state : state, state], normalizeForComparison))
    return []
  },
  'same-pods'(io, [path], [workloads, pods = []]) {
    const workload = workloads?.[0]
    if (!workload) return ['the workload is missing']
    const snapshot = readSnapshot(io, path)
    const isKept = snapshot ? hasOriginalPods(snapshot, workload, pods) : workload.metadata.generation === 1
    return isKept ? [] : [`a pod of ${nameOf(workload)} was replaced`]
  },
  'may-only': (_, [types = '', subject = '', ...rules], [objects = []]) =>
    excess(permissionsOf(subject, objects, types.split(/\s+/)), rules.flatMap(parsePermissions)).map(
      (permission) => `${subject} may ${formatPermission(permission)}`,
    ),
  'same-permissions'(io, [types = '', path, ...subjects], [objects = []]) {
    const first = readSnapshot(io, path)?.map(restore) ?? objects
    return subjects.flatMap((subject) => {
      const [before = [], now = []] = [first, objects].map((list) => permissionsOf(subject, list, types.split(/\s+/)))
      return [
        ...excess(before, now).map((permission) => `${subject} may no longer ${formatPermission(permission)}`),
        ...excess(now, before).map((permission) => `${subject} may now ${formatPermission(permission)}`),
      ]
    })
  },
  'has-schedule'(_, [expected = ''], [cronJobs]) {
    const { schedule = '' } = (cronJobs?.[0]?.['spec'] ?? {}) as { schedule?: string }
    return isSameSchedule(schedule, expected) ? [] : [`the schedule is "${schedule}"`]
  },
  allows: connections((isAllowed, isListed) => isListed && !isAllowed),
  'allows-only': connections((isAllowed, isListed) => isAllowed && !isListed),
}

export const grade: Program = tool({ usage: 'COMPARISON [ARG]...', stopAtOperand: true }, async (io) => {
  const [name = '', ...args] = io.operands
  if (name === 'normalize') {
    const text = await io.stdin.readAll()
    if (text !== '') io.print(JSON.stringify(JSON.parse(text), normalizeValue))
    return
  }
  const comparison = comparisons[name]
  if (!comparison) throw io.failure(`unknown comparison '${name}'`)
  // kubectl indents everything but the braces around a document.
  const documents = (await io.stdin.readAll()).match(/^\{.*?^\}/gms) ?? []
  if (documents.length === 0) throw io.failure('kubectl returned no objects')
  const lists = documents
    .map((text) => JSON.parse(text) as ApiObject)
    .map((one) => (one['items'] ?? [one]) as ApiObject[])
  let differences: readonly string[]
  try {
    differences = comparison(io, args, lists)
  } catch (error) {
    throw io.failure((error as Error).message, 2)
  }
  if (differences.length > 0) throw io.failure(differences.slice(0, maxDifferences).join('\n'))
})
