// The commands that come with Node.js. docs/programs.md says what they can do.
import { hasStandInLayer } from '../protocols/registry.ts'
import type { Program } from '../simulation/host.ts'
import { packagedNodeVersion } from '../well-known/node-commands.ts'
import { failWithout, type ProgramContext } from './context.ts'
import { node } from './node.ts'
import { npm } from './npm/npm.ts'
import { npx } from './npm/npx.ts'
import { tini } from './tini.ts'

export function nodeCommand(name: string, overrides?: Partial<ProgramContext>): Program {
  if (name === 'tini') return tini
  return (host) => {
    const labels = host.processes.list().find(({ pid }) => pid === host.pid)?.process?.container?.imageLabels
    const context = {
      version: packagedNodeVersion,
      mayLackFiles: hasStandInLayer(labels),
      withoutFeature: failWithout,
      ...overrides,
    }
    return (name === 'node' ? node(context) : name === 'npx' ? npx(context) : npm(context, name === 'yarn'))(host)
  }
}
