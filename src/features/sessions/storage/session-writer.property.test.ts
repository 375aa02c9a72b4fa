// Two tabs on one storage, against a model of what was typed into each cluster. Writes to IndexedDB wait until a step lets them go on.
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { topologyOf } from '#common/recording/topologies.ts'
import { createBuffers } from '#src/state/files/buffers.ts'
import { noFiles } from '#src/state/files/file-buffer.ts'
import { newSessionId } from '#src/state/storage/session.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'
import { claimSession, listSessions, loadSession } from './load-session.ts'
import { ownerKey } from './session-keys.ts'
import { type Session, saveSession } from './session-store.ts'
import { type ClaimedSession, SessionWriter } from './session-writer.ts'
import { fakeStorage } from './testing/fake-storage.ts'

const topology = topologyOf(1)
const head = { name: '', contents: '', isOwn: true, actions: 0, first: '', nowMs: 0, sizeBytes: 0 }
const turn = () => new Promise((resolve) => setImmediate(resolve))

function workOf({ files, recording }: Pick<Session, 'files' | 'recording'>) {
  const texts = files?.files.map(({ name, text }) => `${name}=${text}`)
  return { texts: String(texts ?? ''), lines: String(recording.inputs.map((one) => 'line' in one && one.line)) }
}

type Work = ReturnType<typeof workOf>

class World {
  /** What each cluster may hold: the last state that storage could take, and the later ones that it may have refused. */
  readonly allowed = new Map<string, (Work | undefined)[]>()
  readonly local: { isFull: boolean }
  isDatabaseFull = false
  count = 0
  copies = 0

  constructor(local: { isFull: boolean }) {
    this.local = local
  }

  note(id: string, work: Work, isCertain: boolean) {
    this.allowed.set(id, isCertain ? [work] : [...(this.allowed.get(id) ?? [undefined]), work])
  }

  async check() {
    const listed = (await listSessions()).map(({ id }) => id)
    for (const id of new Set([...this.allowed.keys(), ...listed])) {
      const session = await loadSession(id)
      expect(listed.includes(id)).toBe(session !== undefined)
      for (const part of ['texts', 'lines'] as const)
        expect(this.allowed.get(id)?.map((work) => work?.[part])).toContain(session && workOf(session)[part])
    }
  }
}

/** One cluster while a tab has it open. */
class Visit {
  readonly buffers = createBuffers(newSessionId)
  readonly writer: SessionWriter
  readonly world: World
  files = noFiles
  inputs: readonly RecordedInput[]
  /** Two tabs have it without a token, so the loser learns that only when it writes the database. */
  isContested: boolean
  next: (() => unknown) | undefined

  constructor(world: World, claimed?: ClaimedSession) {
    const id = claimed?.session.head.id ?? newSessionId()
    this.world = world
    this.inputs = claimed?.session.recording.inputs ?? []
    this.files = claimed?.session.files ?? noFiles
    this.isContested = false
    const onCopied = (_: string, copyId: string) => {
      world.copies++
      this.isContested = false
      world.note(copyId, workOf(this.content), !world.local.isFull)
    }
    // The tab can close before the transaction, and before it hears the result.
    const save: typeof saveSession = (session, mayReplace) =>
      new Promise((resolve) => {
        this.next = async () => {
          const result = world.isDatabaseFull ? 'failed' : await saveSession(session, mayReplace)
          this.next = () => resolve(result)
        }
      })
    this.writer = new SessionWriter(id, claimed, { onCopied }, save)
    this.buffers.enter(this.files)
    this.buffers.onSave((files) => {
      this.files = files
      this.update()
      return this.writer.isSaved
    })
  }

  get content() {
    const recording = { version: 2, seed: 1, topology, inputs: this.inputs, untilMs: this.world.count } as const
    return { head, recording, files: this.files, view: {}, futures: { current: 'A', others: [] } }
  }

  update() {
    this.writer.update(this.content)
    this.world.note(this.writer.id, workOf(this.content), !this.world.local.isFull && !this.isContested)
  }

  type(name: string) {
    const text = `text ${++this.world.count}`
    const open = this.files.files.find((file) => file.name === name)
    if (open) this.buffers.edit(open.id, text)
    else this.buffers.add(name, text)
    this.buffers.save()
  }

  run() {
    const atMs = ++this.world.count
    this.inputs = [...this.inputs, { type: 'exec', atMs, line: `echo ${atMs}` }]
    this.update()
  }

  async proceed() {
    await turn()
    const { next } = this
    this.next = undefined
    await next?.()
    await turn()
  }

  /** An autosave that runs to its end. */
  async settle() {
    void this.writer.flush()
    do await this.proceed()
    while (this.next)
    if (this.world.isDatabaseFull || !this.writer.latest) return
    expect(this.writer.isSaved).toBe(true)
    if (this.writer.checkOwner()) this.world.note(this.writer.id, workOf(this.content), !this.isContested)
  }
}

const kinds = 'type type type run run new back open open autosave proceed proceed settle hear close local database'
const step = fc.record({ kind: fc.constantFrom(...kinds.split(' ')), tab: fc.nat(1), choice: fc.nat(5) })

it('each cluster has what was last typed into it, and no other changes', async () => {
  let copies = 0
  const property = fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 50, size: 'max' }), async (steps) => {
    const world = new World(await fakeStorage())
    const tabs = [[new Visit(world)], [new Visit(world)]]
    for (const { kind, tab, choice } of steps) {
      const visits = tabs[tab] ?? expect.unreachable()
      const visit = visits.at(-1) ?? expect.unreachable()
      if (kind === 'type') visit.type(choice % 2 ? 'a.yaml' : 'b.yaml')
      else if (kind === 'run') visit.run()
      else if (kind === 'autosave') void visit.writer.flush()
      else if (kind === 'proceed') await visit.proceed()
      else if (kind === 'settle') await visit.settle()
      else if (kind === 'hear') visit.writer.checkOwner()
      else if (kind === 'close') tabs[tab] = [new Visit(world)]
      else if (kind === 'local') world.local.isFull = choice < 3
      else if (kind === 'database') world.isDatabaseFull = choice < 3
      else {
        await visit.settle()
        const other = kind === 'back' ? visits.at(-2)?.writer.id : [...world.allowed.keys()].at(-1 - (choice % 2))
        visits.push(new Visit(world, kind === 'new' || !other ? undefined : await claimSession(other)))
        for (const one of tabs.flat())
          if (one.writer.id === other && localStorage.getItem(ownerKey(other)) === null) one.isContested = true
      }
      await turn()
      await world.check()
    }
    // Once storage works again, whatever a tab still shows is in some cluster, or has been continued by the other tab.
    world.local.isFull = world.isDatabaseFull = false
    for (const visits of tabs) await visits.at(-1)?.settle()
    await world.check()
    copies += world.copies
  })
  await fc.assert(property, { seed: 97, numRuns: 300 })
  expect(copies).toBeGreaterThan(20)
}, 300_000)

it('keeps the text of a tab that has closed before it heard of a write without a token', async () => {
  const visit = new Visit(new World(await fakeStorage()))
  visit.type('a.yaml')
  await visit.settle()
  const stored = (await loadSession(visit.writer.id)) ?? expect.unreachable()
  await saveSession({ ...stored, head: { ...stored.head, revision: 1 } }, () => true)
  visit.type('a.yaml')
  const { files, closed } = (await loadSession(visit.writer.id))?.files ?? noFiles
  expect([files[0]?.text, closed[0]?.text]).toEqual(['text 1', 'text 2'])
})
