// The commands of the `node` image.

import { findInPath } from '../../os/fs/executable.ts'
import { buildStepLabel, hasStandInLayer } from '../../protocols/registry.ts'
import type { Host } from '../../simulation/host.ts'
import { nodeCommands } from '../../well-known/node-commands.ts'
import type { Behavior } from '../behavior.ts'
import { execCommandLine } from '../entrypoint.ts'
import { standIn } from '../stand-in/server.ts'
import { imageVersion } from '../version.ts'

const program =
  (name: string): Behavior =>
  (argv, context) =>
  async (host) => {
    const { nodeCommand } = await host.load(() => import('../../programs/main.ts'))
    const isBuild = context.config.labels[buildStepLabel] !== undefined
    const withoutFeature = (own: Host, feature: string): Promise<unknown> =>
      standIn(feature)(isBuild ? [feature] : argv, context)(own)
    return nodeCommand(name, {
      version: imageVersion(context, '24.11.0'),
      mayLackFiles: hasStandInLayer(context.imageLabels),
      withoutFeature,
    })(host)
  }

/** Like the image's script: what is not a command is an argument of `node`. */
const entrypoint: Behavior =
  ([script = '', first = 'node', ...rest]) =>
  (host) => {
    const isCommand = first.includes('/') ? host.fs.access(first, 'x') : findInPath(host.fs, first, host.env['PATH'])
    const isArgument = /^-|^\.$/.test(first) || (!isCommand && host.fs.access(first))
    return execCommandLine(host, [script, ...(isArgument ? ['node'] : []), first, ...rest])
  }

export const nodeImageCommands: Readonly<Record<string, Behavior>> = {
  ...Object.fromEntries(nodeCommands.map((name) => [name, program(name)])),
  'docker-entrypoint.sh': entrypoint,
}
