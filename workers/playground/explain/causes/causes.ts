// Why?: follows a record's causes back through the trace, and returns the chain as facts and as spans on a time axis.

import type { CauseStep, Why } from '#workers/contract/causes.ts'
import type { Fault } from '#workers/contract/fault.ts'
import type { Target } from '#workers/contract/target.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { MessageRecord, TraceRecord } from '#workers/simulation/trace.ts'
import { isHarmless } from '../../harmless.ts'
import type { Projector } from '../../projection/projector.ts'
import type { Input } from '../../recorder.ts'
import { spansOf } from './cause-spans.ts'
import { factOf } from './facts.ts'
import { isChange } from './is-change.ts'
import { findInManifest } from './manifest-line.ts'
import { beforeHeartbeats, noticedChange, probedPod, wasRepaired } from './noticed-changes.ts'
import { polledChange } from './user-programs.ts'

const maxChainLength = 1000

type Message = TraceRecord & MessageRecord

/** `inputs` are the user's recorded inputs, which hold the text of applied files. */
export function explainCauses(id: number, projector: Projector, inputs: readonly Input[]): Why {
  const { archive } = projector
  const asked = archive.find(id)
  const chain: TraceRecord[] = []
  /** What the steps differ in that do not follow from the step before. */
  const timed = new Map<number, Partial<CauseStep>>()
  let poll: ReturnType<typeof polledChange>
  let at = asked?.type === 'write' ? beforeHeartbeats(asked, archive).id : id
  while (at !== 0 && chain.length < maxChainLength) {
    const found = archive.find(at)
    if (!found || (chain.length > 0 && found.atMs < projector.history.beginMs)) break
    chain.unshift(found)
    if (!poll || poll.read > at) poll = polledChange(found, projector)
    const noticed = found.cause === 0 ? noticedChange(chain, archive) : undefined
    const pod = found.cause === 0 ? probedPod(chain) : undefined
    if (noticed || pod)
      timed.set(at, {
        ...(noticed && { isNoticed: true, isSilence: false, isPolled: false, isAgain: false }),
        ...(pod && { fact: { key: 'probe', values: { ...factOf(found, projector.names).values, name: pod.name } } }),
      })
    at = poll?.read === at ? poll.write : (noticed?.id ?? earlierRecord(found, projector))
  }
  const next = dropEarlierWrites(chain)
  if (next) timed.set(next.id, { isSilence: false, isPolled: false, isAgain: false })
  const [first] = chain
  const manifest = first && manifestLine(chain, inputs)
  return {
    origin: at === 0 ? originOf(chain) : 'forgotten',
    steps: chain.map((record, index) => ({
      ...stepOf(record, projector, chain.slice(0, index)),
      ...timed.get(record.id),
    })),
    spans: first ? spansOf(chain, projector) : [],
    ...(manifest ? { manifest } : {}),
  }
}

/**
 * kubectl and Helm write one object after another, so each waits behind those before it. Removes their exchanges from the chain,
 * and returns the request that now follows the gap.
 */
function dropEarlierWrites(chain: TraceRecord[]): TraceRecord | undefined {
  const requests = chain.filter(
    (record): record is Message =>
      record.type === 'message' &&
      record.protocol === 'kube-api' &&
      record.part === 'request' &&
      /^(kubectl|helm)$/.test(record.from.program),
  )
  const earlier = requests.slice(0, -1).findLastIndex(({ payload }) => (payload as KubeApiRequest).method !== 'GET')
  const [first, next] = [requests[0], requests[earlier + 1]]
  if (earlier < 0 || !first || !next) return undefined
  const [from, to] = [chain.indexOf(first), chain.indexOf(next)]
  // The client has reacted to a change, and not only waited for a response.
  if (chain.slice(from, to).some(({ type }) => type === 'write')) return undefined
  chain.splice(from, to - from)
  return next
}

function earlierRecord(record: TraceRecord, projector: Projector): number {
  const cause = isNewAttempt(record, projector) ? 0 : projector.causeOf(record)
  // The creation of a node is not why it is silent or tainted.
  if (record.type !== 'decision' || record.about?.kind !== 'Node') return cause || originOfObject(record, projector)
  const fault = record.cause === 0 ? projector.archive.find(cause) : undefined
  return fault && wasRepaired(fault, record, projector.archive) ? 0 : cause
}

/**
 * Whether this is a failed scheduling retry that another object's change triggered. That change is not why it failed.
 */
function isNewAttempt(record: TraceRecord, projector: Projector): boolean {
  if (record.type !== 'decision' || factOf(record, projector.names).key !== 'unschedulable') return false
  let before = projector.archive.find(projector.causeOf(record))
  while (before && before.type !== 'write') before = projector.archive.find(projector.causeOf(before))
  return before?.ref.uid !== record.about?.uid
}

/**
 * A repeated decision, such as a scheduling retry, is attributed to the creation of its object. Returns that record or
 * 0.
 */
function originOfObject(record: TraceRecord, projector: Projector): number {
  if (record.type !== 'decision' || record.about === undefined || record.decision === 'evict') return 0
  const { uid } = record.about
  for (const each of projector.archive.records())
    if (each.type === 'write' && each.verb === 'created' && each.ref.uid === uid && each.id < record.id) return each.id
  return 0
}

/** One record as a step, without its chain. */
export function describeRecord(id: number, projector: Projector): CauseStep | undefined {
  const record = projector.archive.find(id)
  if (!record || record.type === 'state') return undefined
  const before: TraceRecord[] = []
  for (let cause = record.cause; cause !== 0 && before.length < 8; ) {
    const found = projector.archive.find(cause)
    if (!found) break
    before.unshift(found)
    cause = found.cause
  }
  return stepOf(record, projector, before)
}

function originOf(chain: readonly TraceRecord[]): Why['origin'] {
  const [first] = chain
  // A checkpoint has objects without their history.
  if (!first || first.type === 'write') return 'forgotten'
  if (first.type === 'machine' || first.type === 'link') return 'fault'
  if (first.type !== 'input') return chain.some(isChange) ? 'unknown' : 'cluster'
  return first.input === 'chaos' && !isHarmless(first.detail as Fault) ? 'fault' : 'person'
}

function stepOf(record: TraceRecord, projector: Projector, before: readonly TraceRecord[]): CauseStep {
  const line = projector.line(record)
  const target = targetOf(record, line.source, line.about, projector)
  const isSilence = record.cause === 0 && projector.causeOf(record) !== 0
  const isInferred = !isSilence && before.length > 0 && before.at(-1)?.id !== record.cause
  const link = record.type === 'message' ? { isPolled: true } : { isAgain: true }
  return {
    ...line,
    fact: factOf(record, projector.names, record.type === 'write' ? requestBehind(before) : undefined),
    ...(target ? { target } : {}),
    ...(isSilence ? { isSilence } : {}),
    ...(isInferred ? link : {}),
  }
}

/** The last API request before a write. */
function requestBehind(before: readonly TraceRecord[]): KubeApiRequest | undefined {
  for (let i = before.length - 1; i >= 0; i--) {
    const record = before[i]
    if (record?.type === 'message' && record.protocol === 'kube-api' && record.part === 'request')
      return record.payload as KubeApiRequest
    if (record?.type === 'write') return undefined
  }
  return undefined
}

function targetOf(record: TraceRecord, source: string, about: string, projector: Projector): Target | undefined {
  if (record.type === 'message') return { type: 'message', id: record.id }
  if (about !== '' && projector.objects.has(about)) return { type: 'object', uid: about }
  if (projector.component(source)) return { type: 'component', id: source }
  if (projector.machine(source)) return { type: 'machine', name: source }
  return undefined
}

/** The line of the applied file at which the chain begins. */
function manifestLine(chain: readonly TraceRecord[], inputs: readonly Input[]): Why['manifest'] {
  const [first] = chain
  if (first?.type !== 'input' || first.input !== 'apply') return undefined
  const { file } = first.detail as { file: string }
  // kubectl reads before it writes, so its last request in the chain is the write.
  const request = chain.findLast(
    (record): record is Message =>
      record.type === 'message' &&
      record.protocol === 'kube-api' &&
      record.part === 'request' &&
      record.from.machine === 'laptop',
  )
  const text = inputs.findLast((input) => input.type === 'apply' && input.file === file)
  if (!request || text?.type !== 'apply') return undefined
  const line = findInManifest(text.text, request.payload as KubeApiRequest, chain.at(-1))
  return line === undefined ? undefined : { file, line }
}
