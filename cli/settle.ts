import { setImmediate } from 'node:timers'

/** So often the event loop gets its turn, for sockets, signals and timers: a few ms of work lie between. */
const turnEvery = 256
let count = 0
const resolved = Promise.resolve()

/**
 * Lets all microtasks run. Node looks at its queue of ticks whenever it has no microtask left: that spares most of the many
 * turns of the event loop, each with a system call.
 */
export function settle(): Promise<void> {
  count = (count + 1) % turnEvery
  return new Promise((resolve) => {
    if (count === 0) setImmediate(resolve)
    // Asked by a microtask, or else the tick could come before the microtasks that wait now.
    // `queueMicrotask` would allocate an async resource each time.
    else void resolved.then(() => process.nextTick(resolve))
  })
}
