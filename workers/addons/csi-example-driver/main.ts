// An example CSI driver for network disks. One image has all its parts; the first argument selects one.
import { component, UsageError } from '../../component-base/run.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { runControllerPlugin } from './controller-plugin.ts'
import { runNodePlugin } from './node-plugin.ts'
import { runAttacher, runProvisioner, runResizer } from './sidecars.ts'

const parts = new Map<string, (host: Host) => void | Promise<void>>([
  ['controller', runControllerPlugin],
  ['node', runNodePlugin],
  ['provisioner', runProvisioner],
  ['attacher', runAttacher],
  ['resizer', runResizer],
])

export const csiExampleDriver: Program = component(async (host) => {
  const part = host.args.length === 1 ? parts.get(host.args[0] ?? '') : undefined
  if (!part) throw new UsageError(`expected one argument: ${[...parts.keys()].join(', ')}`)
  await part(host)
  await host.signal().wait()
})
