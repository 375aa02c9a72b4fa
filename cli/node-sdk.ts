// The package's entry point for Node. Timers are imported, not global, so that a test's fake timers do not stall the cluster.
import { performance } from 'node:perf_hooks'
import { setImmediate, setTimeout } from 'node:timers/promises'
import type { createCluster as CreateCluster, Listener, ListenOptions } from '../workers/sdk/api.ts'
import { checkKeys, invalid } from '../workers/sdk/invalid-argument.ts'
import { type ListenTarget, Session } from '../workers/sdk/session.ts'
import { LiveGateway } from './bridge/live-gateway.ts'
import { settle } from './settle.ts'

export const createCluster: typeof CreateCluster = (options = {}) =>
  Session.start(
    { settle, nowMs: () => performance.now(), pause: (ms) => (ms === 0 ? setImmediate() : setTimeout(ms)), listen },
    options,
  )

async function listen(target: ListenTarget, options: ListenOptions): Promise<Listener> {
  checkKeys(options, ['port', 'address', 'speed', 'allowRemote', 'allowHosts', 'allowOrigins'])
  const { speed = 1 } = options
  if (!(speed >= 0.001 && speed <= 1000)) invalid('speed', 'a number from 0.001 to 1000', speed)
  const { serveApi } = await import('./bridge/serve-api.ts')
  const { inputs } = await target.playground.recording()
  const firstId = inputs.reduce((next, input) => (input.type === 'request' ? Math.max(next, input.id + 1) : next), 1)
  const gateway = new LiveGateway(target, speed, firstId)
  const listener = await serveApi(gateway, options)
  gateway.start()
  const close = async (): Promise<void> => {
    await listener.close()
    await gateway.stop()
  }
  return { ...listener, close }
}
