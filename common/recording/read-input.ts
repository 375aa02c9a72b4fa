// Validates one input, both when a user submits it and when a saved run is opened.

import type { BrowserPurpose } from '../../workers/contract/browser.ts'
import type { DownloadFailure } from '../../workers/contract/download.ts'
import type { Fault, TrafficSettings } from '../../workers/contract/fault.ts'
import type { OutsideRequest, RecordedInput, Substitution } from '../../workers/contract/recording.ts'
import type { MachineChange } from '../../workers/contract/topology.ts'
import { address, base64At, fail, flagAt, numberAt, own, recordAt, textAt } from './fields.ts'
import { limits } from './limits.ts'
import { loadShapes, maxCpuMs, maxPerSecond, minCpuMs } from './load.ts'
import { readMachine } from './read-machine.ts'

export type MachineNames = Pick<ReadonlySet<string>, 'has'>

const downloadFailure =
  /^(blocked|offline|timeout|too-large|redirect|private|failed|limit|denied|not-allowed|redirect:[a-z0-9.-]+|\d{3})$/

export function readInput(value: unknown, at: string, machines: MachineNames): RecordedInput {
  const isStaged = own(recordAt(value, at), 'isStaged') === true
  const input = { ...readAction(value, at, machines), ...(isStaged && { isStaged }) }
  const result = own(recordAt(value, at), 'result')
  return typeof result === 'number' && Number.isInteger(result) ? { ...input, result } : input
}

function readPositions(value: unknown, at: string): number[] {
  return Array.isArray(value) && value.every(Number.isInteger) ? value : fail(`${at}.positions`)
}

function readLoad(fault: Record<string, unknown>, at: string): TrafficSettings {
  const [shape, cpuMs, costs] = ['shape', 'cpuMs', 'costs'].map((key) => own(fault, key))
  const costAt = (record: Record<string, unknown>, key: string, place: string): number =>
    numberAt(record, key, `${place}.${key}`, minCpuMs, maxCpuMs)
  const byWorkload = recordAt(costs ?? {}, `${at}.costs`)
  const entries = Object.keys(byWorkload).map((key) => [key, costAt(byWorkload, key, `${at}.costs`)])
  return {
    ...(shape !== undefined && { shape: loadShapes.find((one) => one === shape) ?? fail(`${at}.shape`) }),
    ...(own(fault, 'elapsedMs') !== undefined && { elapsedMs: numberAt(fault, 'elapsedMs', at, 0, limits.untilMs) }),
    ...(cpuMs !== undefined && { cpuMs: costAt(fault, 'cpuMs', at) }),
    ...(costs !== undefined && { costs: Object.fromEntries(entries) }),
  }
}

function readSubstitution(value: unknown, at: string): Substitution {
  const rule = recordAt(value, at)
  const [path, from, to] = ['path', 'from', 'to'].map((key) => own(rule, key))
  const isStep = (step: unknown): boolean => typeof step === 'string' || Number.isInteger(step)
  if (!Array.isArray(path) || path.length > limits.depth || !path.every(isStep)) return fail(`${at}.path`)
  if (!isShallow([from, to], limits.depth)) fail(`${at}.to`)
  return {
    kind: textAt(rule, 'kind', at, 63),
    namespace: textAt(rule, 'namespace', at, 63),
    name: textAt(rule, 'name', at, 253),
    path,
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    ...(own(rule, 'untilMs') !== undefined && { untilMs: numberAt(rule, 'untilMs', at, 0, limits.untilMs) }),
  }
}

function readEdit(value: unknown, at: string): { id: string; original: string } {
  const edit = recordAt(value, at)
  return { id: textAt(edit, 'id', at, 64, /^[\w-]+$/), original: textAt(edit, 'original', at, limits.inputLength) }
}

function readAddress(value: unknown, at: string): { name: string; machine?: string } {
  const file = recordAt(value, at)
  return {
    name: textAt(file, 'name', at, limits.pathLength),
    ...(own(file, 'machine') !== undefined && { machine: textAt(file, 'machine', at, 63) }),
  }
}

function readAction(value: unknown, at: string, machines: MachineNames): RecordedInput {
  const input = recordAt(value, at)
  const atMs = numberAt(input, 'atMs', `${at}.atMs`, 0, limits.untilMs)
  const { type } = input
  const id = () => numberAt(input, 'id', `${at}.id`, 0, Number.MAX_SAFE_INTEGER)
  const terminal =
    own(input, 'terminal') === undefined ? {} : { terminal: numberAt(input, 'terminal', `${at}.terminal`, 0, 99) }
  switch (type) {
    case 'apply':
      return {
        atMs,
        type,
        text: textAt(input, 'text', at, limits.inputLength),
        file: textAt(input, 'file', at, 300),
        dryRun: flagAt(input, 'dryRun', at),
        ...(own(input, 'installIn') !== undefined && { installIn: textAt(input, 'installIn', at, 63) }),
        ...(own(input, 'positions') !== undefined && { positions: readPositions(input['positions'], at) }),
        ...(own(input, 'edit') !== undefined && { edit: readEdit(input['edit'], `${at}.edit`) }),
        ...(own(input, 'savesTo') !== undefined && { savesTo: textAt(input, 'savesTo', at, limits.pathLength) }),
      }
    case 'save':
      return {
        atMs,
        type,
        ...readAddress(input, at),
        text: textAt(input, 'text', at, limits.inputLength),
        ...(own(input, 'isExample') !== undefined && { isExample: flagAt(input, 'isExample', at) }),
        ...(own(input, 'isCarried') !== undefined && { isCarried: flagAt(input, 'isCarried', at) }),
      }
    case 'file':
      return { atMs, type, name: textAt(input, 'name', at, 300), base64: base64At(input, 'base64', at) }
    case 'download': {
      const failure =
        own(input, 'failure') !== undefined && textAt(input, 'failure', at, limits.urlLength, downloadFailure)
      return {
        atMs,
        type,
        url: textAt(input, 'url', at, limits.urlLength),
        base64: base64At(input, 'base64', at),
        ...(failure && { failure: failure as DownloadFailure }),
      }
    }
    case 'exec':
      return {
        atMs,
        type,
        line: textAt(input, 'line', at, limits.inputLength),
        ...terminal,
        ...(own(input, 'isAfterRestore') === true && { isAfterRestore: true }),
      }
    case 'interrupt':
    case 'close-terminal':
      return { atMs, type, ...terminal }
    case 'stdin':
      return {
        atMs,
        type,
        text: textAt(input, 'text', at, limits.inputLength),
        ...terminal,
        ...(own(input, 'isHidden') !== undefined && { isHidden: flagAt(input, 'isHidden', at) }),
        ...(own(input, 'isUnprompted') !== undefined && { isUnprompted: flagAt(input, 'isUnprompted', at) }),
        ...(own(input, 'wrote') !== undefined && { wrote: readAddress(input['wrote'], `${at}.wrote`) }),
      }
    case 'script':
      return {
        atMs,
        type,
        machine: textAt(input, 'machine', at, 63),
        name: textAt(input, 'name', at, 1000),
        text: textAt(input, 'text', at, limits.inputLength),
        isTraced: flagAt(input, 'isTraced', at),
        timeoutMs: numberAt(input, 'timeoutMs', `${at}.timeoutMs`, 0, limits.untilMs),
      }
    case 'image': {
      const labels = recordAt(input['labels'], `${at}.labels`)
      if (Object.keys(labels).length > 100) fail(`${at}.labels`)
      const entries = Object.keys(labels).map((key) => [key, textAt(labels, key, `${at}.labels`, limits.inputLength)])
      return { atMs, type, name: textAt(input, 'name', at, 1024), labels: Object.fromEntries(entries) }
    }
    case 'substitute':
      return { atMs, type, rule: readSubstitution(input['rule'], `${at}.rule`) }
    case 'chaos':
      return { atMs, type, fault: readFault(input['fault'], `${at}.fault`, machines) }
    case 'machine': {
      const change = recordAt(input['change'], `${at}.change`)
      const action = textAt(change, 'action', `${at}.change`, 6, /^(add|update|remove)$/) as MachineChange['action']
      return { atMs, type, change: { action, machine: readMachine(change['machine'], `${at}.change.machine`) } }
    }
    case 'request':
      return {
        atMs,
        type,
        id: id(),
        request: readRequest(input['request'], `${at}.request`),
        ...(own(input, 'browser') !== undefined && {
          browser: textAt(input, 'browser', at, 8, /^(page|resource)$/) as BrowserPurpose,
        }),
      }
    case 'upload':
      return {
        atMs,
        type,
        id: id(),
        channel: textAt(input, 'channel', at, 100),
        text: textAt(input, 'text', at, limits.inputLength),
      }
    case 'hang-up':
      return { atMs, type, id: id() }
    default:
      return fail(`${at}.type`)
  }
}

export function readFault(value: unknown, at: string, machines: MachineNames): Fault {
  const fault = recordAt(value, at)
  const { type } = fault
  const machineIn = (key: 'machine' | 'node') => {
    const machine = textAt(fault, key, at, 63)
    return machines.has(machine) ? machine : fail(`${at}.${key}`)
  }
  switch (type) {
    case 'power':
      return { type, machine: machineIn('machine'), on: flagAt(fault, 'on', at) }
    case 'crash':
      return { type, machine: machineIn('machine'), program: textAt(fault, 'program', at, 100) }
    case 'unit':
      return {
        type,
        machine: machineIn('machine'),
        unit: textAt(fault, 'unit', at, 100),
        running: flagAt(fault, 'running', at),
      }
    case 'partition': {
      const direction = textAt(fault, 'direction', at, 8)
      if (direction !== 'both' && direction !== 'outgoing' && direction !== 'incoming') return fail(`${at}.direction`)
      return { type, machine: machineIn('machine'), direction, cut: flagAt(fault, 'cut', at) }
    }
    case 'slow-link':
      return {
        type,
        machine: machineIn('machine'),
        extraMs: numberAt(fault, 'extraMs', `${at}.extraMs`, 0, 600_000),
        loss: numberAt(fault, 'loss', `${at}.loss`, 0, 1),
      }
    case 'traffic':
      return {
        type,
        target: textAt(fault, 'target', at, 330, /^(service|ingress|gateway)(\/[a-z0-9.-]+){2}$/),
        perSecond: numberAt(fault, 'perSecond', `${at}.perSecond`, 0, maxPerSecond),
        ...readLoad(fault, at),
        ...(own(fault, 'port') !== undefined && { port: numberAt(fault, 'port', `${at}.port`, 1, 65_535) }),
        ...(own(fault, 'host') !== undefined && { host: textAt(fault, 'host', at, 253) }),
        ...(own(fault, 'path') !== undefined && { path: textAt(fault, 'path', at, 2000, /^\/\S*$/) }),
        ...(own(fault, 'service') !== undefined && { service: textAt(fault, 'service', at, 253) }),
        ...(own(fault, 'everyRoute') === true && { everyRoute: true }),
        ...(own(fault, 'skipsDns') === true && { skipsDns: true }),
      }
    case 'visits':
      return {
        type,
        machine: machineIn('machine'),
        service: textAt(fault, 'service', at, 320),
        port: numberAt(fault, 'port', `${at}.port`, 1, 65_535),
        ...(own(fault, 'address') !== undefined && { address: textAt(fault, 'address', at, 15, address) }),
        perSecond: numberAt(fault, 'perSecond', `${at}.perSecond`, 0, 100),
      }
    case 'cordon':
      return { type, node: machineIn('node'), cordoned: flagAt(fault, 'cordoned', at) }
    default:
      return fail(`${at}.type`)
  }
}

function readRequest(value: unknown, at: string): OutsideRequest {
  const request = recordAt(value, at)
  const headers = recordAt(request['headers'], `${at}.headers`)
  const names = Object.keys(headers)
  if (names.length > 100) fail(`${at}.headers`)
  if (!isShallow(request['body'], limits.depth)) fail(`${at}.body`)
  return {
    method: textAt(request, 'method', at, 20),
    path: textAt(request, 'path', at, 20_000),
    headers: Object.fromEntries(names.map((key) => [key, textAt(headers, key, `${at}.headers`, 20_000)])),
    ...(request['body'] === undefined ? {} : { body: request['body'] }),
  }
}

/** Whether a value is nested at most `levels` deep. */
function isShallow(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return levels > 0 && Object.values(value).every((member) => isShallow(member, levels - 1))
}
