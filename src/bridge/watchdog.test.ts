import { afterEach, expect, it, vi } from 'vitest'

afterEach(() => {
  vi.useRealTimers()
  vi.resetModules()
})

it.each([
  [99_999, 2000],
  [100_000, 31_000],
])('after a file of %i characters, takes a silent worker for hung within %i ms', async (length, limitMs) => {
  vi.resetModules()
  vi.useFakeTimers()
  vi.stubGlobal('document', { hidden: false })
  const { noteFileLength, startWatchdog } = await import('./watchdog.ts')
  const onHang = vi.fn<() => void>()
  const watchdog = startWatchdog(() => new Promise(() => undefined), onHang)
  watchdog.feed('live')
  noteFileLength(length)
  vi.advanceTimersByTime(limitMs - 1000)
  expect(onHang).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1000)
  expect(onHang).toHaveBeenCalled()
  watchdog.stop()
})
