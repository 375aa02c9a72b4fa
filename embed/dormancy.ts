import * as commands from '../src/bridge/commands.ts'
import { usePlayback } from '../src/state/time/playback.ts'
import type { Recording } from '../workers/contract/recording.ts'

/** Out of sight for so long, a widget gives its worker and its picture up. */
const sleepAfterMs = 4000

type Life = {
  /** The widget has just left the view. */
  leave(): void
  /** Gives everything up but the recording, or the whole page: then it never resolves. */
  sleep(wasPlaying: boolean): Promise<Recording | undefined>
  wake(recording: Recording, wasPlaying: boolean): Promise<void>
}

/**
 * Out of sight, time stands; for longer, everything goes but what is needed to have the same run again. Comes back when it is
 * seen, or while the page around it wants something of it.
 */
export function rest(root: Element, { leave, sleep, wake }: Life): { during<T>(task: () => Promise<T>): Promise<T> } {
  let isShown = true
  let wasSeen = false
  let wasPlaying = false
  let timer = 0
  let tasks = 0
  let asleep: Promise<Recording | undefined> | undefined
  const doze = () => {
    clearTimeout(timer)
    if (isShown || tasks > 0) return
    timer = window.setTimeout(() => {
      asleep = sleep(wasPlaying)
    }, sleepAfterMs)
  }
  const rouse = async () => {
    clearTimeout(timer)
    const recording = await asleep
    asleep = undefined
    if (!recording) return
    await wake(recording, wasPlaying)
    if (!wasPlaying) await commands.pause()
  }
  const hide = () => {
    wasPlaying = usePlayback.getState().playing
    if (wasPlaying) void commands.pause()
    doze()
  }
  const show = async () => {
    await rouse()
    if (wasPlaying) await commands.play()
  }
  new IntersectionObserver((entries) => {
    const now = entries.at(-1)?.isIntersecting ?? true
    if (wasSeen && !now) leave()
    wasSeen = now
    if (now === isShown) return
    isShown = now
    if (now) void show()
    else hide()
  }).observe(root)
  return {
    during: async (task) => {
      tasks++
      try {
        await rouse()
        return await task()
      } finally {
        tasks--
        doze()
      }
    },
  }
}
