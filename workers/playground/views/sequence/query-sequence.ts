// The model of the sequence view. It has the whole of each story as far as the cluster has run, so that playing can reveal it in place.
import type { SequenceModel, SequenceRow } from '#workers/contract/view-models/sequence.ts'
import type { RequestLog } from '../../effects/request-log.ts'
import type { Projector } from '../../projection/projector.ts'
import type { Story } from '../../story/story.ts'
import { withCause } from '../../story/wait-causes.ts'
import { maskValues, type SecretMask, secretMaskOf } from '../secret-mask.ts'
import { commandOf } from './command-of.ts'
import { type FoldedArrow, foldArrows } from './fold-arrows.ts'
import { type PodPlace, sequenceActors } from './sequence-actors.ts'
import { type Note, storyEntries } from './story-entries.ts'
import { StoryLog } from './story-log.ts'

/** Commands and results are drawn in any case. */
const maxSequenceRows = 40
/** A story's first step can come long after its input, as in a script that sleeps. */
const maxLeadMs = 60_000
/** An autoscaler reads the metrics just before the write with which its story begins. */
const metricsLeadMs = 500

type Collected = {
  readonly command: SequenceRow | undefined
  readonly arrows: readonly FoldedArrow[]
  readonly notes: readonly Note[]
  readonly pods: ReadonlyMap<string, PodPlace>
}

/** The log is kept only while its story is open. The rest outlives the history. */
const cache = new WeakMap<Story, { readonly log?: StoryLog; readonly stepCount: number; readonly value: Collected }>()

/** `stories` are oldest first. */
export async function querySequence(
  stories: readonly Story[],
  projector: Projector,
  requestLog?: RequestLog,
): Promise<SequenceModel> {
  const all = stories.map((story) => collect(story, projector))
  const notes = await Promise.all(all.flatMap((each) => each.notes).map((note) => noteRow(note, projector)))
  // A script can have several stories, and two stories can share a message.
  const once = (rows: readonly SequenceRow[]) =>
    rows.filter((row, at) => rows.findIndex(({ record }) => record === row.record) === at)
  const every = all.flatMap((each) => each.arrows)
  const stored = every.find(({ row }) => row.effect === 'stored')
  const arrows = every.filter((arrow) => arrow === stored || arrow.row.effect !== 'stored')
  const rows = limited(
    [...once(all.flatMap(({ command }) => command ?? [])), ...once(arrows.map(({ row }) => row)), ...notes].sort(
      (a, b) => a.atMs - b.atMs || a.record - b.record,
    ),
  )
  const peers = rows.flatMap((row) =>
    row.type === 'note' && row.over ? [[row.over]] : (arrows.find((arrow) => arrow.row === row)?.peers ?? []),
  )
  const { actors, lifelineOf } = sequenceActors(
    peers,
    new Map(all.flatMap(({ pods }) => [...pods])),
    projector.machines,
  )
  const mask = secretMaskOf({ requestLog, viewState: projector.shown })
  return {
    story: stories.length === 1 ? stories[0]?.id : undefined,
    actors,
    rows: rows.map((original) => {
      const row = withoutSecrets(original, mask)
      if (row.type === 'message') return { ...row, from: lifelineOf(row.from), to: lifelineOf(row.to) }
      return row.type === 'note' && row.over ? { ...row, over: lifelineOf(row.over) } : row
    }),
  }
}

function withoutSecrets(row: SequenceRow, mask: SecretMask): SequenceRow {
  if (row.type === 'omitted') return row
  if (row.type === 'command') return { ...row, text: mask(row.text) }
  if (row.type !== 'message') return { ...row, step: maskValues(row.step, mask) }
  return { ...row, label: mask(row.label), step: row.step && maskValues(row.step, mask) }
}

function collect(story: Story, projector: Projector): Collected {
  const { steps, state } = story
  const cached = cache.get(story)
  if (cached && !cached.log && cached.stepCount === steps.length) return cached.value
  const firstMs = steps[0]?.message?.sentAtMs ?? steps[0]?.atMs ?? 0
  const startMs = Math.min(firstMs, projector.archive.find(story.id)?.atMs ?? firstMs)
  // A probe's story begins with its last failure.
  const probeLeadMs = story.has('probe-failed') ? Math.min(maxLeadMs, startMs - projector.history.fromMs - 1) : 0
  const leadMs = Math.max(probeLeadMs, story.has('autoscale') ? metricsLeadMs : 0)
  const log = cached?.log ?? new StoryLog(projector, Math.max(startMs - leadMs, firstMs - maxLeadMs))
  log.read(state === 'open' ? Number.POSITIVE_INFINITY : (steps.at(-1)?.atMs ?? 0))
  const entries = storyEntries(story, log, projector)
  const arrows = foldArrows(entries.arrows, projector.names)
  const ids = [...arrows.flatMap(({ row }) => [row.from, row.to]), ...entries.notes.map(({ over }) => over ?? '')]
  const pods = ids.flatMap((id): [string, PodPlace][] => {
    const pod = log.pods.get(id.replace('pod:', ''))
    return pod ? [[id, { name: pod.metadata.name, machine: pod.spec.nodeName ?? '' }]] : []
  })
  const value = { command: commandRow(story, log), arrows, notes: entries.notes, pods: new Map(pods) }
  cache.set(story, { ...(state === 'open' && { log }), stepCount: steps.length, value })
  return value
}

function commandRow({ input, subjects }: Story, log: StoryLog): SequenceRow | undefined {
  const record = log.find(input)
  if (record?.type !== 'input') return undefined
  const text = commandOf(
    record,
    [...subjects.values()].some(({ after }) => after.kind === 'Secret'),
  )
  return text ? { type: 'command', record: input, atMs: record.atMs, text } : undefined
}

async function noteRow({ step, over, isResult }: Note, projector: Projector): Promise<SequenceRow> {
  const { key, values, record, atMs } = await withCause(step, projector)
  const row = { record, atMs, step: { key, values } }
  return isResult ? { type: 'result', ...row } : { type: 'note', ...row, over }
}

function limited(rows: readonly SequenceRow[]): readonly SequenceRow[] {
  const beyond = rows.filter(({ type }) => type === 'message' || type === 'note').slice(maxSequenceRows)
  return rows.flatMap((row): SequenceRow[] => {
    if (row === beyond[0]) return [{ type: 'omitted', record: row.record, atMs: row.atMs, count: beyond.length }]
    return beyond.includes(row) ? [] : [row]
  })
}
