import { expect, it, vi } from 'vitest'

/** The preferences that are loaded from this stored text. */
async function preferencesFrom(stored: string) {
  vi.resetModules()
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: () => undefined })
  const { usePreferences } = await import('./preferences.ts')
  vi.unstubAllGlobals()
  return usePreferences.getState()
}

it('saved preferences are restored', async () => {
  const chosen = {
    theme: 'dark',
    language: 'ko',
    saysMaster: true,
    motion: 'reduced',
    contrast: 'high',
    scale: 1.5,
    depth: 'source',
    editorSize: 18,
    terminalSize: 11,
    hasSingleKeys: false,
    hasEditorHints: false,
    explainsAll: true,
  }
  expect(await preferencesFrom(JSON.stringify(chosen))).toEqual(chosen)
})

it('invalid values fall back to their defaults individually', async () => {
  const stored =
    '{"theme":"pink","language":"ko","editorSize":4000,"terminalSize":"14","hasSingleKeys":"yes","contrast":"max","scale":9}'
  expect(await preferencesFrom(stored)).toMatchObject({
    theme: 'system',
    language: 'ko',
    editorSize: 13,
    terminalSize: 13,
    hasSingleKeys: true,
    contrast: 'system',
    scale: 1,
  })
  expect(await preferencesFrom('not JSON')).toMatchObject({ theme: 'system', editorSize: 13 })
})
