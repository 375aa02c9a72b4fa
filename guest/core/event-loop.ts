// The event loop. The host delivers one event at a time, and the process ends when no referenced handle is left.
import type { SystemEvent } from '../../workers/programs/system-calls.ts'
import { runJobs } from './natives.ts'
import { call } from './system.ts'

const handles = new Map<number, Handle>()
const referenced = new Set<Handle>()
let lastId = 0
let ticks: (() => void)[] = []

/** Rejected promises without a handler, and their reasons. */
export const rejections = new Map<unknown, unknown>()

/** Something that the process waits for. */
export class Handle {
  readonly id: number
  readonly onEvent: (event: SystemEvent) => void

  /** `open` makes the system call. A number is a handle that the host has opened. */
  constructor(open: number | ((id: number) => void), onEvent: (event: SystemEvent) => void) {
    this.id = typeof open === 'number' ? open : ++lastId
    this.onEvent = onEvent
    if (typeof open === 'function') open(this.id)
    handles.set(this.id, this)
    referenced.add(this)
  }

  keepAlive(isReferenced: boolean): this {
    if (isReferenced && handles.has(this.id)) referenced.add(this)
    else referenced.delete(this)
    return this
  }

  close(): void {
    referenced.delete(this)
    if (handles.delete(this.id)) call('close', this.id)
  }
}

/** A handle that closes at its first event. */
export function awaitEvent(open: (id: number) => void, onEvent: (event: SystemEvent) => void): Handle {
  const handle: Handle = new Handle(open, (event) => {
    handle.close()
    onEvent(event)
  })
  return handle
}

export function deliver(id: number, event: SystemEvent): void {
  handles.get(id)?.onEvent(event)
}

export function isIdle(): boolean {
  return referenced.size === 0
}

export function nextTick<Args extends unknown[]>(callback: (...args: Args) => void, ...args: Args): void {
  ticks.push(() => callback(...args))
}

/** Runs a task, then the ticks and microtasks, in the order of Node.js. */
export function runTask(
  task: () => void,
  onUncaught: (error: unknown) => void,
  onUnhandled: (reason: unknown, promise: unknown) => void,
): void {
  ticks.unshift(task)
  while (ticks.length > 0) {
    const batch = ticks
    ticks = []
    for (const tick of batch) {
      try {
        tick()
      } catch (error) {
        onUncaught(error)
      }
    }
    if (ticks.length === 0) runJobs()
    if (ticks.length > 0 || rejections.size === 0) continue
    for (const [promise, reason] of rejections) nextTick(onUnhandled, reason, promise)
    rejections.clear()
  }
}
