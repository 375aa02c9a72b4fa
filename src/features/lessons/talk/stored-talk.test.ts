import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { attemptKey } from '#src/state/lessons/lesson.ts'
import { writeLocal } from '#src/state/storage/local-json.ts'
import { loadTalk, newTalk, registerTalk, saveTalk } from './stored-talk.ts'

beforeEach(() => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  })
})
afterEach(() => void vi.unstubAllGlobals())

it('keeps a position for each of the ten latest talks', () => {
  const expired = [...'abcdefghijk'].flatMap((id, index) => {
    writeLocal(attemptKey(id), { isTalk: true })
    saveTalk(id, { ...newTalk, index })
    return registerTalk(id)
  })
  expect([expired, loadTalk('b')?.index, loadTalk('k')?.index]).toEqual([['a'], 1, 10])
})

it('opens a position that 0.4.0 stored, with that release’s slides', () => {
  const log = [{ terminal: 0, line: 'ls', output: 'a', isDone: true }]
  const run = { fromMs: 1, toMs: 2, speed: 'story' }
  writeLocal('wheelhouse.talk', {
    sessionId: 'old',
    language: 'ko',
    index: 7,
    times: { 1: 1 },
    runs: { 0: { ...run, log } },
  })
  expect(loadTalk('old')).toMatchObject({
    language: 'ko',
    index: 7,
    runs: { 0: run },
    logs: { 0: log },
    hasSingleRuns: true,
  })
  expect(loadTalk('other')).toBeUndefined()
})
