// The localStorage keys of release 0.1.0 that its saved browser storage does not contain, in that release's format.
import { expect, it, vi } from 'vitest'
import { storedNotes } from '../state/lessons/stored-notes.ts'

it('reads the terminal history and the presenter notes', async () => {
  vi.resetModules()
  const { loadHistory } = await import('../features/terminal/saved-history.ts')
  const stored = new Map([
    ['wheelhouse.history', '["kubectl get pods","ls"]'],
    ['wheelhouse.notes', 'Hello\n---\n$ kubectl get nodes'],
  ])
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored.get(key) ?? null })
  expect(loadHistory()).toEqual(['kubectl get pods', 'ls'])
  expect(storedNotes()).toBe('Hello\n---\n$ kubectl get nodes')
})
