// The package's entry point for bundlers that target a page or a Web Worker. node-sdk.ts is the one for Node.
import type { createCluster as CreateCluster } from '../workers/sdk/api.ts'
import { Session } from '../workers/sdk/session.ts'

const waiting: (() => void)[] = []
let channel: MessageChannel | undefined

/** Resolves in a new task, after all microtasks. Browsers delay nested timers by 4 ms, but not messages. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    channel ??= new MessageChannel()
    channel.port1.onmessage ??= () => waiting.shift()?.()
    waiting.push(resolve)
    channel.port2.postMessage(0)
  })
}

export const createCluster: typeof CreateCluster = (options = {}) =>
  Session.start(
    {
      settle: nextTask,
      nowMs: () => performance.now(),
      pause: (ms) => (ms === 0 ? nextTask() : new Promise((resolve) => setTimeout(resolve, ms))),
      listen: () => Promise.reject(new Error('listen() needs Node.js: a browser cannot open a port')),
    },
    options,
  )
