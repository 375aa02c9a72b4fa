// How the worker lets others have their turn in a browser: microtasks, hundreds of thousands of times in an hour of the
// cluster's life, and the page's messages now and then.

/**
 * A macrotask costs a browser about 30 µs. But it also runs all microtasks after each single listener of an event that it
 * fires itself: an event with many listeners is as many turns, at a fifteenth of the price. The worker's other messages get
 * theirs between two such events, and whenever the playground pauses.
 */
const turnsPerEvent = 256

const channel = new MessageChannel()
let turnsLeft = 0
let waiting: (() => void) | undefined

for (let left = turnsPerEvent - 1; left >= 0; left--)
  channel.port1.addEventListener('message', (event) => {
    turnsLeft = left
    const resume = waiting
    waiting = undefined
    if (resume) return resume()
    // The cluster is at rest, which it is for most of a frame: turns that nobody takes are not for free.
    turnsLeft = 0
    event.stopImmediatePropagation()
  })
channel.port1.start()

/** Resolves after all pending microtasks have run. One at a time may wait. */
export function settle(): Promise<void> {
  return new Promise((resolve) => {
    waiting = resolve
    if (turnsLeft === 0) channel.port2.postMessage(0)
  })
}

const line = new MessageChannel()
const inLine: (() => void)[] = []
line.port1.onmessage = () => inLine.shift()?.()

/** Resolves after the messages that wait now: a timer of 0 ms would take 4 ms whenever one follows upon another. */
export function letMessagesIn(): Promise<void> {
  return new Promise((resolve) => {
    inLine.push(resolve)
    line.port2.postMessage(0)
  })
}
