// Paints a press before its heavy work. Inputs keep their order, because the next one first runs the work that is waiting.
import { nextFrame } from './next-frame.ts'

let waiting: (() => void) | undefined

/**
 * Gives `control` the attribute `data-pressed`, which its style shows, and runs `work` once that has been painted. A key that
 * comes sooner still has the old focus as its target, so `work` must not focus a field, unless its keys are held.
 */
export function answerPress(control: Element, work: () => void): void {
  finishPress()
  const listening = new AbortController()
  const { signal } = listening
  waiting = () => {
    listening.abort()
    control.removeAttribute('data-pressed')
    work()
  }
  control.setAttribute('data-pressed', '')
  for (const type of ['keydown', 'pointerdown', 'paste'])
    document.addEventListener(type, finishPress, { capture: true, signal })
  void nextFrame().then(() => signal.aborted || finishPress())
}

/** Runs the work that is waiting, if any. A listener that captures an input on the window calls it before it reads the state. */
export function finishPress(): void {
  const run = waiting
  waiting = undefined
  run?.()
}
